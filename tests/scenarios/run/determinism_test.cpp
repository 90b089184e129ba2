// Two runs with the same seed are equal. If they aren't, the first difference is reported.
#include <gtest/gtest.h>

#include <atomic>

#include "raft/server/server.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::determinism_test {
namespace {

const std::string chaotic =
    "nodes 5\nclients 3\nnetwork latency 1ms..8ms exponential loss 2% duplicate 2% reorder 5%\n"
    "load c1 c2 c3 put 40% get 40% append 10% cas 10% on 3 keys every 5ms..20ms for 5s\n"
    "chaos rough for 5s\nawait load done within 20s\n";

TEST(Determinism, TheSameSeedGivesTheSameRun) {
    const Scenario scenario = scenario_of(chaotic);
    for (std::uint64_t seed = 1; seed <= 5; ++seed) {
        RunOptions options;
        options.seed = seed;
        const RunResult twice = run_twice(scenario, options);
        EXPECT_EQ(twice.verdict, Verdict::passed) << complaint(twice);
        EXPECT_EQ(twice.fingerprint, run(scenario, options).fingerprint);
    }
}

TEST(Determinism, TracingChangesNothing) {
    const Scenario scenario = scenario_of(chaotic);
    sim::Trace trace;
    RunOptions traced;
    traced.trace = &trace;
    EXPECT_EQ(run(scenario, traced).fingerprint, run(scenario, {}).fingerprint);
    EXPECT_EQ(trace.records.size(), run(scenario, {}).figures.records);
}

// With a watcher, the loop looks after each event. Otherwise, it lets whole stretches pass.
TEST(Determinism, ARunEndsAtTheSameEventWithoutAWatcher) {
    const std::string load =
        "nodes 3\nclients 4\nawait leader within 2s\n"
        "load c1..c4 put 100% on 3 keys every 0s for ";
    const std::string timeless = "network latency 0s\ndisk sync 0s\n";
    RunOptions limited;
    limited.max_events = 5'000;
    RunOptions aborted;
    aborted.abort = Abort{1'500, {}};
    const std::pair<std::string, RunOptions> cases[] = {
        {chaotic, {}},
        {load + "50 operations\nawait load done within 9s\ncrash n1\n", {}},
        {load + "300ms\nawait load done within 9s\ncrash n1\n", {}},
        {load + "9s\nwait 9s\n", limited},
        {load + "9s\nwait 9s\n", aborted},
        {timeless + load + "9s\nwait 9s\n", {}}};
    for (auto [text, options] : cases) {
        const RunResult unwatched = play(text, options);
        options.watch = [](const kv::Cluster&) {};
        const RunResult watched = play(text, options);
        EXPECT_EQ(unwatched.figures.records, watched.figures.records) << text;
        EXPECT_EQ(unwatched.fingerprint, watched.fingerprint) << text;
        EXPECT_EQ(complaint(unwatched), complaint(watched)) << text;
    }
}

TEST(Determinism, ACommentAboveAStepChangesNoFingerprint) {
    const Scenario plain = scenario_of("nodes 3\nawait leader within 2s\ncrash n1\n");
    const Scenario commented =
        scenario_of("nodes 3\n# A comment.\n\nawait leader within 2s\n# Another.\ncrash n1\n");
    EXPECT_EQ(run(plain, {}).fingerprint, run(commented, {}).fingerprint);
}

TEST(Determinism, AnotherSeedGivesAnotherRun) {
    const Scenario scenario = scenario_of(chaotic);
    RunOptions other;
    other.seed = 2;
    EXPECT_NE(run(scenario, {}).fingerprint, run(scenario, other).fingerprint);
}

// The election timeouts of this Raft depend on a static counter, so the second run differs.
TEST(Determinism, ADifferenceIsReportedWithItsFirstEvent) {
    static std::atomic<std::uint64_t> servers_made = 0;
    RunOptions options;
    options.consensus = [](const raft::Settings& settings) -> std::unique_ptr<raft::Consensus> {
        raft::Settings careless = settings;
        careless.seed += servers_made++ / 3;
        return std::make_unique<raft::Server>(careless);
    };
    const RunResult result = run_twice(scenario_of("nodes 3\nawait leader within 2s\n"), options);
    EXPECT_EQ(result.verdict, Verdict::nondeterministic);
    const std::string sentence = complaint(result);
    EXPECT_TRUE(sentence.contains("\n    first:  time 0.")) << sentence;
    EXPECT_TRUE(sentence.contains("\n    second: time 0.")) << sentence;
    EXPECT_TRUE(sentence.contains("kind timer_fired")) << sentence;
}

TEST(Determinism, TracesWithDifferentEventsOrLengthsDiffer) {
    const sim::Trace trace = TracedRun("nodes 3\nawait leader within 2s\n").trace;
    EXPECT_EQ(first_difference(trace, trace), std::nullopt);
    sim::Trace shorter = trace;
    shorter.records.pop_back();
    EXPECT_NE(first_difference(trace, shorter), std::nullopt);
    sim::Trace altered = trace;
    altered.records[7].term += 1;
    EXPECT_TRUE(first_difference(trace, altered)->contains("event 8\n"));
}

}  // namespace
}  // namespace whitewater::scenarios::determinism_test
