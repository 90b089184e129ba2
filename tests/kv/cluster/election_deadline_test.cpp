// The fact `deadline` of a trace: when a server starts an election if it hears nothing.
#include <gtest/gtest.h>

#include <map>

#include "kv/store/trace_schema.hpp"
#include "tests/kv/cluster/run_cluster.hpp"

namespace whitewater::kv::election_deadline_test {
namespace {

// Follows the deadlines and roles of the servers while a cluster runs.
class Deadlines : public sim::Sink {
  public:
    void on_record(const sim::Record& record, std::string_view) override {
        const bool is_timeout = record.kind == sim::Kind::timer_fired && !is_client(record.node) &&
                                roles[record.node] != raft::Role::leader;
        if (!is_timeout) return;
        ++timeouts;
        EXPECT_EQ(record.time, deadlines[record.node]) << "event " << record.seq;
    }
    void on_fact(const sim::Fact& fact) override {
        if (fact.field == static_cast<std::uint8_t>(Field::role))
            roles[fact.entity] = static_cast<raft::Role>(fact.after);
        if (fact.field == static_cast<std::uint8_t>(Field::deadline))
            deadlines[fact.entity] = Time{static_cast<std::int64_t>(fact.after)};
    }

    std::map<NodeId, raft::Role> roles;
    std::map<NodeId, Time> deadlines;
    std::uint64_t timeouts = 0;
};

class ElectionDeadline : public ::testing::Test {
  protected:
    static ClusterSettings settings(sim::Sink& sink) {
        ClusterSettings settings = cluster_of(3);
        settings.trace = &sink;
        // The deadline is in true time, however wrong the servers' clocks are.
        settings.world.clock = {seconds(-5), seconds(5), Ratio::percent(-20), Ratio::percent(20)};
        return settings;
    }

    Deadlines trace;
    Cluster cluster{settings(trace)};
};

TEST_F(ElectionDeadline, IsWhenTheServerStartsAnElection) {
    for (int crashes = 0; crashes < 5; ++crashes) {
        const NodeId leader = elect(cluster);
        run_for(cluster, seconds(1));
        cluster.world().inject(sim::OnMachines{NodeSet::of(leader), Crash{}}, milliseconds(500));
        run_for(cluster, seconds(1));
    }
    EXPECT_GE(trace.timeouts, 6U);
}

TEST_F(ElectionDeadline, MovesWithEachMessageFromTheLeader) {
    const NodeId leader = elect(cluster);
    run_for(cluster, seconds(1));
    for (const NodeId id : cluster.servers() - NodeSet::of(leader)) {
        const Time before = trace.deadlines[id];
        EXPECT_GT(before, cluster.world().now());
        run_for(cluster, milliseconds(200));
        EXPECT_GT(trace.deadlines[id], before);
    }
}

TEST_F(ElectionDeadline, IsAbsentWhileTheServerLeadsOrIsDown) {
    const NodeId leader = elect(cluster);
    const NodeId follower = (cluster.servers() - NodeSet::of(leader)).lowest();
    EXPECT_EQ(trace.deadlines[leader], Time{});
    EXPECT_NE(trace.deadlines[follower], Time{});
    run_for(cluster, milliseconds(500));
    EXPECT_EQ(trace.deadlines[leader], Time{});

    cluster.world().inject(sim::OnMachines{NodeSet::of(follower), Crash{}});
    EXPECT_EQ(trace.deadlines[follower], Time{});
    cluster.world().inject(sim::OnMachines{NodeSet::of(follower), Restart{}});
    EXPECT_GT(trace.deadlines[follower], cluster.world().now());
}

}  // namespace
}  // namespace whitewater::kv::election_deadline_test
