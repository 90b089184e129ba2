// A known finding excuses what follows from it, and nothing else.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "kv/cluster/observers/offline.hpp"
#include "scenarios/report/result/run_report.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "tests/scenarios/run/play.hpp"
#include "tests/scenarios/verdict/altered_raft.hpp"

namespace whitewater::scenarios::consequences_test {
namespace {

// Returns the options for a Raft that sends such promises before they are on disk, which is known.
RunOptions hasty_with(raft::Promise::Kind kind) {
    RunOptions options = options_with({.change = [kind](raft::Effects& effects) {
        for (raft::Outgoing& message : effects.messages)
            if (message.promise.kind == kind) message.after = {};
    }});
    options.known = {"persisted_before_sent"};
    return options;
}

bool has_led_to(const RunResult& result, std::string_view check) {
    return std::ranges::any_of(result.excused(), [&](const auto& excused) {
        return excused.is_consequence() && excused.finding.name() == check;
    });
}

// Returns the demo of a planted bug, with a word that is known.
RunResult demo_knowing(const std::string& bug, const std::string& word,
                       sim::Trace* trace = nullptr) {
    const Scenario scenario = in_library("bug_demos/" + bug);
    RunOptions options;
    options.seed = scenario.setup.seed;
    options.known = {word};
    options.trace = trace;
    return run(scenario, options);
}

TEST(Consequences, OfOneHazardNeedNoWordsOfTheirOwn) {
    const struct {
        const char* bug;
        const char* word;
        const char* harm;
    } cases[] = {
        {"ack_before_fsync", "persisted_before_sent.acknowledgement", "durability"},
        {"ack_own_last_index", "persisted_before_sent.other_entries", "recovery"},
        {"vote_before_persist", "persisted_before_sent", "election_safety"},
        {"fig8_commit_old_term", "commits_own_term_only.other_term", "leader_completeness"},
        {"count_stale_votes", "counts_votes_sent.not_sent", "election_safety"},
        {"forget_term_on_restart", "monotonic_term.decreased", "election_safety"},
        {"lease_clock_drift", "exclusive_lease.commit", "exclusive_lease"},
    };
    for (const auto& example : cases) {
        sim::Trace trace;
        const RunResult result = demo_knowing(example.bug, example.word, &trace);
        EXPECT_TRUE(result.verdict == Verdict::passed || was_ended_by_known(result))
            << example.bug << ": " << complaint(result);
        EXPECT_TRUE(has_led_to(result, example.harm)) << example.bug << "\n" << details(result);
        EXPECT_TRUE(kv::judge_offline(trace).findings.is_empty()) << example.bug;
    }
}

TEST(Consequences, AreListedUnderTheirCause) {
    const std::string text = details(demo_knowing("ack_before_fsync", "persisted_before_sent"));
    const std::size_t cause = text.find("  known: persisted_before_sent.acknowledgement (hazard)");
    ASSERT_NE(cause, std::string::npos) << text;
    EXPECT_NE(text.find("    it led to: durability.at_election (harm)", cause), std::string::npos)
        << text;
}

TEST(Consequences, DoNotIncludeTheHazardBehindAKnownHarm) {
    const RunResult result = demo_knowing("fig8_commit_old_term", "leader_completeness");
    ASSERT_FALSE(result.findings.empty());
    EXPECT_EQ(result.findings.front().name(), "commits_own_term_only");
}

TEST(Consequences, OfALearnersPromiseDoNotIncludeWhatItsLeaderLoses) {
    RunOptions options;
    options.known = {"persisted_before_sent.acknowledgement"};
    const RunResult result = play(
        "nodes 1\nlearners 1\nmutation ack_before_fsync\nelect n1\nwait 100ms\n"
        "disk n1 n2 slow by 3s for 1s\nc1 put x 1 -> ok\nwait 1s\n"
        "crash n1 n2 losing\nrestart n1\nwait 1s\n",
        options);
    EXPECT_FALSE(result.excused().empty());
    EXPECT_FALSE(has_led_to(result, "durability"));
    EXPECT_EQ(result.findings.at(0).name(), "durability");
}

// Nobody crashes, so each early promise comes true, and only the planted bug can lose a write.
TEST(Consequences, DoNotIncludeTheHarmOfAnotherBug) {
    const Scenario scenario = scenario_of(
        "nodes 3\nclients 2\nraft pre-vote off check-quorum off\nmutation vote_len_only\n"
        "elect n1\nc1 put x 1 -> ok\nisolate n1\n"
        "c1 put x 2 via n1\nelect n2\nc2 put y 1 -> ok\n"
        "load c1 c2 put 100% on 3 keys every 5ms..20ms for 3s\nheal\n"
        "chaos for 3s\n    partition isolate leader every 300ms..600ms for 300ms..500ms\n");
    for (const auto kind : {raft::Promise::Kind::ack, raft::Promise::Kind::vote}) {
        RunOptions options = hasty_with(kind);
        int harmed = 0;
        for (options.seed = 1; options.seed <= 30 && harmed < 3; ++options.seed) {
            const RunResult result = run(scenario, options);
            EXPECT_FALSE(result.known_words().empty());
            EXPECT_FALSE(has_led_to(result, "durability")) << "seed " << options.seed;
            EXPECT_FALSE(has_led_to(result, "leader_completeness")) << "seed " << options.seed;
            harmed += result.verdict == Verdict::safety ? 1 : 0;
        }
        EXPECT_EQ(harmed, 3);
    }
}

TEST(Consequences, DoNotIncludeACountThatEarlyPromisesWouldNotHaveCompleted) {
    RunOptions options = hasty_with(raft::Promise::Kind::ack);
    const RunResult honest = play("nodes 5\nelect n1\nc1 put x 1 -> ok\n", options);
    EXPECT_EQ(honest.verdict, Verdict::passed) << complaint(honest);
    EXPECT_TRUE(has_led_to(honest, "quorum_recount"));
    const RunResult result = run(in_library("bug_demos/progress_sort_broken"), options);
    EXPECT_EQ(result.verdict, Verdict::safety);
}

TEST(Consequences, DoNotIncludeAWrongAnswerAfterAHarmlessHazard) {
    const Scenario scenario = in_library("bug_demos/read_local_leader");
    RunOptions options = hasty_with(raft::Promise::Kind::ack);
    options.seed = scenario.setup.seed;
    const RunResult result = run(scenario, options);
    EXPECT_FALSE(result.known_words().empty());
    EXPECT_EQ(result.verdict, Verdict::not_linearizable);
}

TEST(Consequences, IncludeAFailedStepOnlyIfTheHazardHasDoneSomething) {
    const RunOptions options = hasty_with(raft::Promise::Kind::ack);
    const std::string start = "nodes 3\ndisk sync 50ms crash losing\nelect n1\nwait 1s\n";
    EXPECT_EQ(play(start + "c1 put x 1 -> ok\nwait 1s\nexpect leaders = 2\n", options).verdict,
              Verdict::expectation);
    const RunResult lost = play(start +
                                    "c1 put x 1 -> ok\ncrash all\n"
                                    "restart n2 n3\nawait leader within 5s\nc1 get x -> 1\n",
                                options);
    EXPECT_TRUE(was_ended_by_known(lost)) << complaint(lost);
    EXPECT_TRUE(has_led_to(lost, "outcome"));
}

TEST(Known, AFailedRecoveryEndsTheRun) {
    RunOptions options =
        options_with({.change = [](raft::Effects& effects) { effects.messages.clear(); }});
    options.known = {"recovery.no_leader"};
    const RunResult result = play("nodes 3\nwait 1s\n", options);
    EXPECT_TRUE(was_ended_by_known(result)) << complaint(result);
}

RunResult silent_knowing(const std::string& steps, const std::set<std::string>& known) {
    RunOptions options =
        options_with({.change = [](raft::Effects& effects) { effects.messages.clear(); }});
    options.known = known;
    return play("nodes 3\n" + steps, options);
}

TEST(KnownStall, ExplainsTheTimeoutOfAnyStep) {
    for (const char* step : {"await leader within 1s\n", "elect n1\n", "c1 put x 1 -> ok\n"}) {
        const RunResult result = silent_knowing(step, {"recovery.no_leader"});
        EXPECT_TRUE(was_ended_by_known(result)) << complaint(result);
        ASSERT_EQ(std::ranges::distance(result.excused()), 2) << step;
        EXPECT_TRUE(result.excused().back().is_consequence());
    }
}

TEST(KnownStall, ExplainsNeitherAnotherStallNorAWrongState) {
    const RunResult other = silent_knowing("await leader within 1s\n", {"recovery.no_reads"});
    ASSERT_EQ(other.findings.size(), 1U);
    EXPECT_EQ(other.findings.front().name(), "await");
    EXPECT_EQ(silent_knowing("expect leaders = 2\n", {"recovery"}).verdict, Verdict::expectation);
}

TEST(KnownStall, DoesNotExplainATimeoutOfAClusterThatRecovers) {
    RunOptions options;
    options.known = {"recovery"};
    const RunResult result = play("nodes 3\ncrash n1 n2\nawait leader within 1s\n", options);
    EXPECT_EQ(result.findings.at(0).name(), "await");
}

// The servers elect and serve, but n1 gets no message.
RunResult lagging_knowing(const std::string& steps, std::uint64_t seed = 1) {
    RunOptions options = options_with({.change = [](raft::Effects& effects) {
        const auto is_to_n1 = [](const raft::Outgoing& message) { return message.to == node(1); };
        std::erase_if(effects.messages, is_to_n1);
    }});
    options.known = {"recovery"};
    options.seed = seed;
    return play("nodes 3\n" + steps, options);
}

TEST(KnownStall, DoesNotExplainATimeoutThatHealingCures) {
    for (const std::string step : {"await leader among n1 within 1s", "await leaders = 1 within 1s",
                                   "elect n2", "c1 put x 1 -> ok"}) {
        const RunResult result = lagging_knowing("crash n3\n" + step + "\n");
        EXPECT_EQ(result.findings.size(), 1U) << step;
        EXPECT_TRUE(result.excused().empty()) << step;
    }
}

TEST(KnownStall, IsLookedForWithAllServersRunning) {
    for (std::uint64_t seed = 1; seed <= 8; ++seed) {
        const RunResult result =
            lagging_knowing("liveness core\nawait converged within 1s\n", seed);
        EXPECT_TRUE(was_ended_by_known(result)) << complaint(result);
    }
}

TEST(KnownStall, IsNotLookedForAfterAKnownStep) {
    const RunResult result = silent_knowing("await leader within 1s\n", {"await", "recovery"});
    EXPECT_TRUE(was_ended_by_known(result)) << complaint(result);
    EXPECT_EQ(std::ranges::distance(result.excused()), 1);
}

TEST(Death, IsListedAfterAPropertyThatBrokeBeforeIt) {
    const Scenario scenario = in_library("bug_demos/fig8_commit_old_term");
    RunOptions options;
    options.seed = scenario.setup.seed;
    const RunResult whole = run(scenario, options);
    options.abort = {whole.figures.steps, make_finding(Verdict::safety, "crash.here", "it died")};
    const RunResult result = run(scenario, options);
    EXPECT_EQ(result.findings.at(0).id, whole.findings.at(0).id);
    EXPECT_EQ(result.findings.back().id, "crash.here");
}

TEST(Advice, FailsOurRaftButNotAnotherOne) {
    const Scenario scenario = in_library("bug_demos/match_not_monotonic");
    RunOptions options = options_with({});
    options.seed = scenario.setup.seed;
    const RunResult lenient = run(scenario, options);
    EXPECT_EQ(lenient.verdict, Verdict::passed) << complaint(lenient);
    ASSERT_EQ(lenient.advice().size(), 1U);
    EXPECT_EQ(lenient.advice().front().gravity, raft::Gravity::advice);

    options.fail_on = raft::Gravity::advice;
    EXPECT_EQ(run(scenario, options).findings.at(0).id, lenient.advice().front().id);
    options.fail_on.reset();
    options.raft.name.clear();
    EXPECT_EQ(run(scenario, options).verdict, Verdict::safety);
}

}  // namespace
}  // namespace whitewater::scenarios::consequences_test
