// A habit is correct only under a condition. A Raft that breaks it fails, whatever it declares.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "tests/dialects/runs.hpp"

namespace whitewater::dialects::conditions_test {
namespace {

// Expects a seed with which the mistake leads to an ID that begins with `id`. Without the mistake,
// the dialect must pass all seeds up to that one. Tries both kinds of saves.
void expect_found(Dialect correct, Habit mistake, const std::string& id, const std::string& text) {
    Dialect wrong = correct;
    wrong.add(mistake);
    std::string others;
    bool is_found = false;
    for (std::uint64_t seed = 1; seed <= 50 && !is_found; ++seed) {
        speak(correct);
        auto scenario = adapted(text, "test").value();
        scenario.setup.seed = seed;
        ASSERT_EQ(alarm_of(scenario, run(scenario)), "");
        speak(wrong);
        const scenarios::RunResult result = run(scenario);
        is_found = std::ranges::any_of(
            result.findings, [&](const auto& finding) { return finding.id.starts_with(id); });
        if (others.empty()) others = alarm_of(scenario, result);
    }
    EXPECT_TRUE(is_found) << name_of(wrong) << " never has " << id << "\n" << others;
    if (correct.has(blocking_saves)) return;
    correct.add(blocking_saves);
    expect_found(correct, mistake, id, text);
}

const std::string one_write = "nodes 3\nc1 put x 1 -> ok\n";

TEST(Conditions, FirstEntriesMustBeTheSameOnEachServer) {
    expect_found({first_entries}, first_entries_differ, "log_matching", one_write);
    expect_found({term_zero}, first_entries_differ, "log_matching", one_write);
}

TEST(Conditions, FirstEntriesMustHoldNoCommand) {
    expect_found({first_entries}, first_entries_hold_command, "state_machine_safety", one_write);
}

TEST(Conditions, ALeaderThatResumesMustHaveEachEntryThatItSent) {
    expect_found({resumes_term}, sends_unsaved_entries, "election_safety", R"(nodes 3
disk sync 30ms crash losing
elect n1
c1 put x 1 -> ok
c1 put x 2 via n1
wait 20ms
crash n1 for 5ms
wait 500ms
)");
}

TEST(Conditions, ALeaderThatResumesMustNotReadBeforeItKnowsItsCommits) {
    expect_found({resumes_term, saves_commit}, reads_on_resuming, "read_covers_writes", R"(nodes 3
elect n1
c1 put x 1 -> ok
c1 put y 1 -> ok
crash n1
hold append_entries_reply from all to n1 for 50ms
restart n1
c1 get x via n1 -> 1
)");
}

TEST(Conditions, PairedTermsMustBeComparedByTheirCandidatesToo) {
    expect_found({paired_terms}, compares_only_rounds, "monotonic_term", R"(nodes 5
raft pre-vote off check-quorum off election 150ms..190ms
network latency 1ms..40ms
chaos for 3s
  crash leader every 300ms..500ms for 10ms just in case
)");
}

// n1 can't win with its log, and refuses the one that could.
TEST(Conditions, APriorityMustYieldToABetterLog) {
    expect_found({priorities}, priority_beats_log, "recovery.no_leader", R"(nodes 3
liveness core
crash n1
c1 put x 1 -> ok
crash n2 n3
)");
}

TEST(Conditions, ALearnerMustStandOnceItKnowsOfItsPromotion) {
    expect_found({only_voters_stand}, promoted_never_stands, "recovery.no_leader", R"(nodes 1
learners 2
members n2 n3
await members = n2 n3 within 5s
wait 1s
)");
}

TEST(Conditions, AFetchMustWaitForTheSave) {
    expect_found({pulls}, fetches_before_save, "persisted_before_sent", one_write);
}

// n2 gets the request of n3, and then an entry that n3 lacks. One save holds the vote and the
// entry.
TEST(Conditions, ABatchMustNotAppendAfterALaterVote) {
    expect_found({batches}, appends_after_vote, "persisted_before_sent", R"(nodes 3
raft pre-vote off check-quorum off
network latency 1ms
elect n1
await converged within 1s
cut n1 -> n3
cut n3 -> n1
hold request_vote from n3 to n2
await n3 is candidate within 1s
wait 20ms
hold append_entries from n1 to n2
c1 put x 1 via n1
wait 10ms
release
wait 100ms
)");
}

// TimeoutNow arrives after n2 has become a learner.
TEST(Conditions, ALearnerMustIgnoreALateTransfer) {
    const std::string late_transfer = R"(nodes 3
elect n1
await converged within 2s
hold timeout_now from n1 to n2
transfer leadership to n2 for 1ms
wait 500ms
members n1 n3 learners n2
await members = n1 n3 within 2s
wait 100ms
release
wait 500ms
)";
    for (const Dialect correct : {Dialect{}, Dialect{switches_when_applied}})
        expect_found(correct, learner_obeys_transfer, "committed_configuration.no_vote",
                     late_transfer);
}

// n3 has committed the entries that add n4 and n5, but applied neither. So it wins with n2 alone,
// while n1, n4, and n5 elect another leader.
TEST(Conditions, AServerMustApplyItsChangesBeforeItStands) {
    const std::string two_behind = R"(nodes 3
spares 2
raft pre-vote off check-quorum off
elect n1
await converged within 2s
apply n2 n3 slow by 5s
members n1 n2 n3 n4 n5
await members = n1 n2 n3 n4 n5 within 2s
wait 100ms
partition n2 n3 | rest
crash n1
restart n1
wait 1s
)";
    for (const std::string id : {"committed_configuration.early_election", "election_safety"})
        expect_found({switches_when_applied, switches_slowly}, stands_before_applying, id,
                     two_behind);
}

TEST(Conditions, ALeaderMustApplyAChangeBeforeItProposesTheNext) {
    expect_found({switches_when_applied, switches_slowly}, proposes_before_applying,
                 "committed_configuration.early_change", R"(nodes 5
elect n1
apply n1 slow by 500ms
members n1 n2 n3
wait 2s
)");
}

TEST(Conditions, ACommitInMemoryMustNotReachALearner) {
    expect_found({commits_early}, sends_early_commit, "quorum_recount",
                 "nodes 1\nlearners 1\ndisk sync 20ms\nc1 put x 1 -> ok\n");
}

}  // namespace
}  // namespace whitewater::dialects::conditions_test
