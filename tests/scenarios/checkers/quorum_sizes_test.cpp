// Tests that declared sizes of quorums reach the checkers, the membership, and the trace.
#include <gtest/gtest.h>

#include "kv/cluster/observers/membership.hpp"
#include "kv/cluster/observers/offline.hpp"
#include "scenarios/run/setup/guest_raft.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::quorum_sizes_test {
namespace {

// Our Raft does the work, and the adapter only declares.
struct DeclaredRun {
    DeclaredRun(const std::string& text, const ww_quorum& quorum) {
        ww_raft declared{};
        declared.struct_size = sizeof declared;
        declared.header_version = WW_HEADER_VERSION;
        declared.name = declared.version = "x";
        declared.quorums = &quorum;
        declared.quorum_count = 1;
        const GuestRaft guest(declared);
        RunOptions options;
        options.raft.guest = &guest;
        options.trace = &trace;
        options.watch = [this](const kv::Cluster& cluster) {
            are_three_enough = cluster.membership().is_met_by(NodeSet::first(3));
        };
        result = run(scenario_of(text), options);
    }

    sim::Trace trace;
    RunResult result;
    bool are_three_enough = false;
};

TEST(QuorumSizes, ReachTheMembershipAndTheTrace) {
    const DeclaredRun large("nodes 5\nwait 1s\n", {.voters = 5, .to_elect = 4, .to_commit = 2});
    EXPECT_FALSE(large.are_three_enough);
    EXPECT_EQ(kv::quorum_sizes_in(large.trace), (raft::QuorumSizes{{5, 4, 2}}));
    // Our Raft elects with three votes, whatever is declared for it.
    EXPECT_EQ(kv::judge_offline(large.trace).findings.all().at(0).id,
              "quorum_recount.disjoint_quorums");

    const DeclaredRun other("nodes 5\nwait 1s\n", {.voters = 4, .to_elect = 3, .to_commit = 2});
    EXPECT_TRUE(other.are_three_enough);
}

}  // namespace
}  // namespace whitewater::scenarios::quorum_sizes_test
