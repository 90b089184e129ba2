// Tests of snapshots that scenarios can't express: disk space, traces, and failing steps.
#include "kv/cluster/observers/offline.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::snapshots_test {
namespace {

std::size_t largest_log_file(const std::string& every) {
    std::size_t largest = 0;
    RunOptions options;
    options.watch = [&largest](const kv::Cluster& cluster) {
        const auto log = static_cast<std::uint8_t>(raft::FileId::log);
        largest = std::max(largest, cluster.world().durable(node(1), log).size());
    };
    const std::string load = "\nload c1 put 100% on 1 keys every 1ms for 5s\n";
    EXPECT_EQ(complaint(play("nodes 3\nraft snapshot-every " + every + load, options)), "");
    return largest;
}

TEST(Snapshots, KeepTheLogFileSmall) {
    EXPECT_LT(largest_log_file("10"), 3'000U);
    EXPECT_GT(largest_log_file("off"), 30'000U);
}

TEST(Snapshots, AreJudgedInATraceAsInTheRun) {
    const std::string text = R"(nodes 3
raft snapshot-every 2 keep 0 chunk 50B
load c1 append 100% on 2 keys every 10ms for 5s
chaos for 5s
    crash leader every 900ms for 600ms
)";
    for (const std::string bug :
         {"", "mutation session_not_in_snapshot\n", "mutation ack_snapshot_unpersisted\n"}) {
        const auto [scenario, trace, result] = TracedRun(bug + text);
        const std::string live = complaint(result);
        EXPECT_EQ(live.empty(), bug.empty()) << live;
        const kv::OfflineJudgement offline = kv::judge_offline(trace);
        const raft::Violation* found = offline.findings.verdict();
        ASSERT_EQ(found == nullptr, bug.empty());
        // Only the run has the stores, so it may add how they differ.
        if (found != nullptr) {
            EXPECT_EQ(found->sentence, live.substr(0, found->sentence.size()));
        }
    }
}

TEST(Snapshots, CannotBeTakenWithoutARunningStore) {
    const auto says = [](const std::string& steps, const char* words) {
        return complaint(play(steps + "snapshot n1\n")).contains(words);
    };
    EXPECT_TRUE(says("", "it has applied nothing"));
    EXPECT_TRUE(says("wait 1s\ncrash n1\n", "it is down"));
    EXPECT_TRUE(says("wait 1s\npause n1\n", "it is paused"));
}

TEST(Snapshots, WaitForAFollowerThatHasNotHeardOfTheFirstCommit) {
    const std::string steps = "elect n1\nc1 put x 1 -> ok\nsnapshot n3\n";
    const std::string fault = " append_entries from n1 to n3";
    EXPECT_EQ(complaint(play("delay" + fault + " by 100ms\n" + steps)), "");
    EXPECT_TRUE(complaint(play("drop" + fault + "\n" + steps)).contains("it has applied nothing"));
}

// Each write of an installation may be the last: the chunks, the snapshot, and the discarding.
TEST(Snapshots, SurviveACrashAtEachWrite) {
    for (const char* style : {"losing", "keeping", "tearing"}) {
        for (int write = 1; write <= 5; ++write) {
            const std::string text =
                "nodes 3\nraft audit on snapshot-every 2 keep 0 chunk 25B\n"
                "await converged within 5s\nlet F = follower\ncrash F\nc1 put x 1 -> ok\nrestart "
                "F\n"
                "crash F " +
                std::string(style) + " after write #" + std::to_string(write) +
                "\nawait F is down within 1s\nrestart F\nawait store of F holds x = 1 within 2s\n";
            EXPECT_EQ(complaint(play(text)), "") << text;
        }
    }
}

}  // namespace
}  // namespace whitewater::scenarios::snapshots_test
