// Logs that the setup puts on disk before the first start.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <string_view>

#include "kv/cluster/observers/offline.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::initial_logs_test {
namespace {

TEST(InitialLogs, AreThereAtTheFirstStart) {
    const RunResult result = play(
        "nodes 3\nlog n1 terms 1 1 4\nlog n2 terms 1\n"
        "expect log of n1 terms 1 1 4\nexpect log of n2 terms 1\n"
        "expect term of all = 4\nwait 1ms\n");
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
}

// Otherwise n2 and n3 could elect a leader in term 1, 2, or 3, whose entries may contradict n1's.
TEST(InitialLogs, NoOldTermCanHaveAnotherLeader) {
    for (std::uint64_t seed = 1; seed <= 50; ++seed) {
        RunOptions options;
        options.seed = seed;
        const RunResult result = play(
            "nodes 5\nraft pre-vote off\nlog n1 terms 1 2 3\nisolate n1\n"
            "await leader among n2 n3 n4 n5 within 5s\nexpect term of leader > 3\nheal\n",
            options);
        ASSERT_EQ(result.verdict, Verdict::passed) << seed << ": " << complaint(result);
    }
}

TEST(InitialLogs, AreDurable) {
    const RunResult result = play(
        "nodes 3\nlog n1 n2 terms 1 2 2\ncrash all losing\nrestart all\n"
        "expect log of n1 n2 terms 1 2 2\nexpect term of all = 2\nawait converged within 5s\n");
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
}

constexpr std::string_view figure_8 = "an_old_entry_on_a_majority_is_not_committed";

TEST(InitialLogs, LetTheCheckersFindABug) {
    Scenario scenario = in_library(fmt::format("replication/{}", figure_8));
    scenario.setup.mutation = "fig8_commit_old_term";
    const RunResult result = run(scenario, {});
    EXPECT_EQ(result.verdict, Verdict::safety);
    ASSERT_FALSE(result.findings.empty());
    EXPECT_EQ(result.findings.front().name(), "leader_completeness");
}

// A trace has no other record of the first disks than what the servers read from them.
TEST(InitialLogs, AreJudgedTheSameFromATrace) {
    const auto [scenario, trace, result] = TracedRun(
        "nodes 3\nlog n1 terms 1 1 3\nlog n2 terms 1 2 2 2\nelect n1\nawait converged within 5s\n");
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
    EXPECT_TRUE(kv::judge_offline(trace).findings.all().empty());
}

}  // namespace
}  // namespace whitewater::scenarios::initial_logs_test
