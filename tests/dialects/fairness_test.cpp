// Without a bug, no dialect raises an alarm.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "sim/base/hash.hpp"
#include "tests/dialects/runs.hpp"
#include "tests/dialects/spoken.hpp"
#include "tests/support/scale.hpp"

namespace whitewater::dialects::fairness_test {
namespace {

using scenarios::Scenario;

// Returns true if the run passed. One that is not applicable raises no alarm either.
bool expect_silence(const Scenario& scenario) {
    const scenarios::RunResult result = run(scenario);
    if (const std::string alarm = alarm_of(scenario, result); !alarm.empty())
        ADD_FAILURE() << alarm;
    return result.verdict == scenarios::Verdict::passed;
}

// Runs a scenario that must pass, and returns its exemptions, each as "ID: reason".
std::string exemptions_of(const std::string& text) {
    const Scenario scenario = adapted(text, "test").value();
    const scenarios::RunResult result = run(scenario);
    EXPECT_EQ(alarm_of(scenario, result), "");
    std::string all;
    for (const auto& exemption : result.exemptions)
        all += exemption.id + ": " + exemption.reason + "\n";
    return all;
}

class Dialects : public ::testing::TestWithParam<Dialect> {};

TEST_P(Dialects, PassTheLibraryAndTheSwarm) {
    speak(GetParam());
    shown = {};
    const std::vector<Scenario> all = library();
    EXPECT_GT(all.size(), 100U);
    const std::uint64_t first = hash_text(name_of(GetParam())) % 1'000'000;
    // Each habit meets the whole library. With blocking saves, it meets it again, so a sample is
    // enough once the habit has shown.
    const bool is_repetition =
        GetParam().has(blocking_saves) && !Dialect{blocking_saves}.has_all(GetParam());
    std::uint64_t number = first;
    std::size_t not_passed = 0;
    for (const Scenario& scenario : all) {
        if (!testing::is_sampled(number++) && is_repetition && shown.has_all(GetParam())) continue;
        if (!expect_silence(scenario)) ++not_passed;
    }
    EXPECT_LT(not_passed, all.size() / 10);
    for (std::uint64_t seed = first; seed < first + testing::scaled(20); ++seed)
        expect_silence(swarm_scenario(seed));
    EXPECT_EQ(name_of(shown), name_of(GetParam())) << "a habit never made a difference";
}

TEST_P(Dialects, CanBeMadeTheLeader) {
    speak(GetParam());
    auto scenario = adapted(
        "nodes 5\nelect n4 within 1s\nawait converged within 5s\nelect n2 within 1s\n"
        "expect n2 is leader\n",
        "elect");
    ASSERT_TRUE(scenario);
    for (scenario->setup.seed = 1; scenario->setup.seed <= 20; ++scenario->setup.seed)
        EXPECT_TRUE(expect_silence(*scenario));
}

INSTANTIATE_TEST_SUITE_P(Each, Dialects, ::testing::ValuesIn(all_dialects()), [](const auto& test) {
    std::string name = name_of(test.param);
    std::ranges::replace(name, '+', '_');
    return name;
});

// n2 forgets that the removal is committed, and needs the vote of n1 to learn it again.
TEST(ALateSwitch, NeedNotSurviveTheLossOfAVoterThatIsStillInUse) {
    speak({switches_when_applied});
    const std::string said = exemptions_of("nodes 2\nremove n1\nwait 2s\nwipe n1\ncrash n2\n");
    EXPECT_TRUE(said.contains("no majority has intact disks in the one in use")) << said;
}

// Each server applies a change, and takes a snapshot in the same call. So the first snapshot with
// the new members precedes the first status that has them.
TEST(ALateSwitch, MayShowItsMembersInASnapshotFirst) {
    speak({switches_when_applied, state_at_once});
    const std::string said = exemptions_of(
        "nodes 3\nspares 1\nraft snapshot-every 1\nelect n1\nadd n4\n"
        "await members = n1 n2 n3 n4 within 2s\nremove n2\nwait 1s\n");
    EXPECT_FALSE(said.contains("snapshot_members")) << said;
}

// n2 and n3 are a majority of the new voters. But n3 has the best log, and still counts four
// voters.
TEST(ALateSwitch, NeedsAQuorumOfTheMembersThatEachRunningServerUses) {
    speak({switches_when_applied});
    auto scenario = adapted(R"(nodes 4
liveness core
elect n1
await converged within 2s
drop append_entries_reply from n3 to n1 just in case
remove n4 for 1ms
await log of n3 terms 1 1 within 1s
isolate n3
await members = n1 n2 n3 within 1s
crash all
)",
                            "core")
                        .value();
    int runs_with_a_server_down = 0;
    for (scenario.setup.seed = 1; scenario.setup.seed <= 40; ++scenario.setup.seed) {
        const scenarios::RunResult result = run(scenario);
        EXPECT_EQ(alarm_of(scenario, result), "");
        for (const scenarios::Exemption& exemption : result.exemptions)
            if (exemption.id == "recovery.outside_core") ++runs_with_a_server_down;
    }
    EXPECT_GT(runs_with_a_server_down, 0);
}

// n4 counts n3 as a voter until its snapshot has arrived, and n3 interrupts each transfer.
TEST(ALateSwitch, NeedsNoRemovedServerForAMemberThatCannotWin) {
    speak({switches_when_applied, more_heartbeats, never_pre_vote, never_check_quorum});
    const std::string said = exemptions_of(R"(nodes 3
spares 1
clients 2
seed 2
raft snapshot-every 5 keep 1 chunk 1B
remove n3
add n4
)");
    EXPECT_TRUE(said.contains("recovery.removed_server")) << said;
}

// n4 and n5 still count n3 as one of five, and an empty n3 would elect them.
TEST(ALostMachine, IsNotReplacedWhileAnOldMajorityCouldUseIt) {
    speak({});
    exemptions_of(R"(nodes 5
requires nothing
elect n1
await converged within 2s
isolate n4 n5
c1 put x 1 -> ok
members n1 n2
await members = n1 n2 within 5s
wipe n3
heal
partition n1 n2 | rest
add n3
never leader among n3 n4 n5 for 2s
)");
}

TEST(AResumedLeader, NeedsNoVotesOfTheVotersThatItHasAdded) {
    speak({resumes_term});
    exemptions_of(
        "nodes 1\nspares 2\nmembers n1 n2 n3\nawait members = n1 n2 n3 within 5s\ncrash n1 for "
        "1ms\nwait 20ms\nexpect n1 is leader\n");
}

// Nobody has seen the lost entry, whose index and term the next one gets.
TEST(AResumedLeader, MayReplaceAnEntryThatItNeverSent) {
    speak({resumes_term});
    const std::string leads =
        "nodes 3\nclients 2\ndisk sync 30ms crash losing\nelect n1\nwait 200ms\n";
    exemptions_of(
        leads +
        "remove n2 for 1ms\ncrash n1\nrestart n1\nc1 put x 1 -> ok\nexpect members = n1 n2 n3\n");
    exemptions_of(leads +
                  "c1 put x 1 via n1\nwait 10ms\ncrash n1\nwait 1s\nisolate n1\nrestart n1\nc2 put "
                  "x 2 via n1\nwait 50ms\n");
}

// An idle leader appends no no-op, but the write is of its own term, so it can commit it.
TEST(ALoneLeader, CommitsTheOpenWritesOfATermThatItLeadsAgain) {
    speak({leads_alone, idle_leader});
    exemptions_of("nodes 1\nc1 put x 1\nwait 1s\ncrash n1\nrestart n1\nwait 1s\n");
}

// The call that ends the save of the no-op commits it, and applies an older configuration.
TEST(ALateSwitch, ReliesOnTheLeadersOwnEntryForAnOlderConfiguration) {
    speak({switches_when_applied, never_pre_vote, priorities, two_terms, receipts, reports});
    exemptions_of(
        "nodes 3\nseed 2\ndisk sync 5ms..40ms\nwait 1s\npartition n2 | n1\nremove n3\nwait "
        "1s\npartition n3 | rest\nwait 1s\n");
}

TEST(ALateSwitch, MayShowItsMembersBeforeItsAppliedIndex) {
    speak({blocking_saves, retires_at_once, switches_when_applied, pulls, batches, commits_early});
    exemptions_of("nodes 3\nelect n3\nmembers n1 learners n2 n3\nwait 1s\n");
}

// n2 stands as a voter, and its requests wait for its disk until it has become a learner.
TEST(ALateSwitch, MayTakeTheVoteOfACandidate) {
    speak({switches_when_saved, repeats_members, never_pre_vote, first_entries, batches});
    exemptions_of(
        "nodes 3\ncrash n2\nadd n2 as learner\nwait 1s\nrestart n2\ndisk n2 slow by 500ms\n"
        "wait 100ms\ncrash leader\nwait 1s\n");
}

// n1 loses its own entry that adds n4. In one message, it gets another that does so, and a later
// one that only repeats the members. Until they are saved, it uses the first members again.
TEST(ALateSwitch, DoesNotShowWhatAnUnsavedEntryHolds) {
    speak({switches_when_saved, repeats_members});
    exemptions_of(
        "nodes 3\nlearners 1\nelect n1\nawait converged within 1s\nisolate n1\npromote n4\n"
        "await members = n1..n4 within 5s\nelect n4\nwait 100ms\nheal\nwait 1s\nelect n1\n");
}

// n4 commits while n1 still saves its entries, and uses the first members.
TEST(ALateSwitch, DoesNotChangeWhomTheLeaderMustCount) {
    speak({switches_when_saved, repeats_members});
    exemptions_of(
        "nodes 3\nlearners 1\nseed 2\nliveness off\nwait 1s\ncut n1 <-> n2 n3\npromote n4\nwait "
        "1s\n"
        "add n1 as learner\ndisk n1 slow by 500ms\ncrash n3\nwait 1s\nc1 put x 1\nwait 1s\n");
}

// n1 crashes before it shows its new members, so only n2 tells that entry 3 undoes entry 2.
TEST(AFollower, ShowsWhatTheEntryOfACrashedLeaderHolds) {
    speak({blocking_saves});
    exemptions_of(
        "nodes 3\nlearners 1\nelect n1\npromote n4\nwait 1010ms\ncrash n1 after send #1\n"
        "add n4 as learner\nwait 2s\n");
}

TEST(ALateSwitch, PrecedesAnElectionThatTheSameSaveDecides) {
    speak({switches_when_saved, two_terms, more_syncs});
    exemptions_of(
        "nodes 3\nlearners 1\nseed 11\nraft pre-vote off check-quorum off\nremove n2\nremove n3\n"
        "wait 1s\ndisk n1 slow by 400ms for 100ms\npromote n4\nwait 1s\n");
}

TEST(FirstEntries, MayAddTheInitialMembersOneByOne) {
    speak({first_entries, switches_when_applied});
    exemptions_of("nodes 3\nc1 put x 1 -> ok\ncrash all\n");
}

// n1 hears of a later term when the partition ends.
TEST(ATornStatus, MakesNoSecondLeader) {
    speak({term_first});
    shown = {};
    exemptions_of("nodes 3\nraft check-quorum off\nelect n1\nisolate n1\nwait 1s\nheal\nwait 1s\n");
    EXPECT_TRUE(shown.has(term_first));
}

// n1 demotes itself, and then hears of a later leader, who undoes that.
TEST(ATornStatus, EndsOnceItHasShownALearner) {
    speak({term_first, never_check_quorum});
    exemptions_of(R"(nodes 3
seed 3
raft election 27ms..54ms
elect n1
wait 10ms
hold any from n2 n3 to leader for 1s
wait 1s
add n1 as learner
wait 1s
)");
}

// n2 replaces an entry of n1, which still leads term 1, before it has saved the term of n3.
TEST(EntriesBeforeTheirTerm, ConflictWithTheSenderAndNotWithTheOldLeader) {
    speak({entries_first});
    shown = {};
    exemptions_of(R"(nodes 5
raft check-quorum off
elect n1
c1 put x 1 -> ok
partition n1 n2 | n3 n4 n5
c1 put x 2 via n1
wait 20ms
heal
isolate n1
drop request_vote from all to n2
wait 1s
)");
    EXPECT_TRUE(shown.has(entries_first));
}

// In one batch, n4 gets an append that replaces its entry, and one of a later leader that has it.
TEST(Mixtures, MayRemoveAnEntryForAnEarlierLeaderOfTheSameBatch) {
    speak({switches_when_applied, adds_learners_early, never_check_quorum, resumes_term,
           paired_terms, batches, reports});
    exemptions_of(R"(nodes 4
clients 5
seed 31
liveness off
elect n3
add n4 as learner
crash n1
wait 1s
disk n1 slow by 600ms for 1s
restart n1
disk n3 slow by 600ms for 1s
c5 put x 1 via n3
wait 2s
)");
}

// In one call, n4 truncates the entry of its members, and then installs a snapshot that has the
// same members from a later entry. With `reports`, a status between the two names a compacted
// entry.
TEST(Mixtures, MayReplaceAConfigurationAndThenTheWholeLogInOneCall) {
    Dialect dialect{blocking_saves,  retires_at_once, paired_terms,
                    truncates_apart, state_at_once,   two_events};
    const std::string text = R"(nodes 3
learners 1
seed 2
raft election 39ms..78ms pre-vote off keep 0
liveness off
wait 1s
crash n3 for 1s
await leader within 78ms
snapshot leader
wait 1s
members n1 learners n2 n3 n4
hold append_entries from leader to n1 n3
hold any from n1 to n4 for 100ms
wait 1s
)";
    speak(dialect);
    exemptions_of(text);
    dialect.add(reports);
    speak(dialect);
    exemptions_of(text);
}

TEST(OnlyVotersStand, SoAStepThatAwaitsAnotherLeaderIsNotApplicable) {
    speak({only_voters_stand});
    const std::string stuck =
        "nodes 2\nelect n1\nawait converged within 2s\nisolate n2\nremove n1 for 1ms\nwait "
        "20ms\ncrash n1\nheal\nrestart n1\n";
    EXPECT_FALSE(expect_silence(adapted(stuck + "await leader within 5s\n", "test").value()));
    EXPECT_EQ(run(adapted(stuck + "expect n2 is down\n", "test").value()).verdict,
              scenarios::Verdict::expectation);
}

TEST(Mixtures, PassTheLibrary) {
    for (std::uint64_t seed = 1; seed <= 4; ++seed) {
        speak(random_mixture(seed));
        for (const Scenario& scenario : library()) expect_silence(scenario);
    }
}

TEST(Mixtures, AreNotSwampedByTheRetriesOfTheLivenessPhase) {
    speak({blocking_saves, repeats_members, backs_off, always_check_quorum, compacts_apart,
           more_syncs, applies_late, two_events, receipts});
    const auto scenario = adapted(R"(nodes 3
clients 11
client attempt 510ms
seed 8
raft election 450ms..810ms snapshot-every 2 batch 1 inflight 5
disk sync 5ms..40ms
wait 1s
)",
                                  "slow");
    ASSERT_TRUE(scenario);
    expect_silence(*scenario);
}

// In one call, n1 switches to the joint configuration, commits it, and appends the next one.
TEST(Mixtures, CompleteAChangeThatWasFirstSeenUnderTheWrongEntry) {
    speak({retires_at_once, switches_when_saved, declares_nothing});
    exemptions_of("nodes 1\nspares 1\nmembers n2\nwait 1s\n");
}

TEST(Mixtures, CommitAnOldChangeWithANoOpThatWasSavedBeforeTheRoleShowed) {
    speak({blocking_saves, retires_at_once, switches_when_saved, resumes_term, applies_late,
           receipts});
    exemptions_of(
        "nodes 3\nseed 4\nlenient on\nwait 1s\npartition n3 | n1 n2\nmembers n3\nwait "
        "200ms\npartition n2 n3 | n1\nelect n2\n");
}

TEST(Mixtures, AreNotAskedToRemoveAVoterThatIsBecomingALearner) {
    speak({blocking_saves, switches_when_applied, always_check_quorum, demotes_first, two_terms,
           two_events, reports, declares_nothing});
    exemptions_of(
        "nodes 3\nseed 13\nwait 1080ms\nmembers n2 n3 learners n1\nwait 60ms\nremove n3\nwait "
        "1s\n");
}

TEST(Mixtures, PassTheSwarm) {
    shown = {};
    DutySums duties;
    Dialect all;
    for (const Habit habit : all_habits()) all.add(habit);
    // adds_learners_early needs two changes at once, which can take more seeds.
    for (std::uint64_t seed = 1; seed <= (shown.has_all(all) ? 600 : 6'000); ++seed) {
        speak(random_mixture(seed));
        const Scenario scenario = swarm_scenario(seed);
        EXPECT_EQ(alarm_of(scenario, duties.run(scenario)), "");
    }
    for (const std::string& alarm : duties.alarms()) ADD_FAILURE() << alarm;
    for (const Habit habit : all_habits()) EXPECT_TRUE(shown.has(habit)) << name_of({habit});
}

}  // namespace
}  // namespace whitewater::dialects::fairness_test
