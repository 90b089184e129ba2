// How a cluster elects, commits and recovers, and what it reports to the conditions of scenarios.
#include "kv/cluster/cluster.hpp"

#include <gtest/gtest.h>

#include <string>

#include "kv/cluster/convergence.hpp"
#include "scenarios/bugs/planted.hpp"
#include "sim/base/check.hpp"
#include "tests/kv/cluster/run_cluster.hpp"

namespace whitewater::kv::cluster_test {
namespace {

using Ending = OperationResult::Ending;

void crash(Cluster& cluster, NodeSet nodes) {
    cluster.world().inject(sim::OnMachines{nodes, Crash{CrashStyle::losing}});
}

void restart(Cluster& cluster, NodeSet nodes) {
    cluster.world().inject(sim::OnMachines{nodes, Restart{}});
}

bool converges(Cluster& cluster) {
    return run_until(cluster, [&cluster] { return is_converged(cluster); });
}

class ClusterOf : public ::testing::TestWithParam<std::uint32_t> {};
INSTANTIATE_TEST_SUITE_P(Sizes, ClusterOf, ::testing::Values(1U, 3U, 5U));

TEST_P(ClusterOf, ElectsOneLeaderAndCommits) {
    Cluster cluster(cluster_of(GetParam()));
    EXPECT_EQ(cluster.leader(cluster.servers()), std::nullopt);
    EXPECT_FALSE(is_converged(cluster));
    const NodeId leader = elect(cluster);
    EXPECT_TRUE(cluster.is_leader(leader));
    EXPECT_EQ(cluster.leader_count(), 1U);
    EXPECT_EQ(cluster.elections(), 1U);

    const OperationResult result = perform(cluster, 1, Request::put("x", "1"));
    EXPECT_EQ(result.ending, Ending::answered);
    EXPECT_EQ(result.by, leader);
    EXPECT_TRUE(cluster.has_committed(leader, "1"));
    EXPECT_EQ(perform(cluster, 2, Request::get("x")).response, Response::read("1"));

    ASSERT_TRUE(converges(cluster));
    for (const NodeId id : cluster.servers()) {
        EXPECT_TRUE(cluster.log_holds(id, "1")) << name_of(id);
        EXPECT_TRUE(cluster.has_committed(id, "1")) << name_of(id);
        EXPECT_FALSE(cluster.log_holds(id, "2")) << name_of(id);
        EXPECT_EQ(cluster.store(id)->read("x"), "1") << name_of(id);
        EXPECT_EQ(cluster.view(id).leader, leader) << name_of(id);
        EXPECT_EQ(cluster.view(id).durable, cluster.view(id).last) << name_of(id);
    }
    cluster.check_converged();
    EXPECT_TRUE(cluster.safety().findings().is_empty());
}

TEST_P(ClusterOf, RecoversAcknowledgedWritesAfterAllServersCrash) {
    Cluster cluster(cluster_of(GetParam()));
    ASSERT_EQ(perform(cluster, 1, Request::put("x", "1")).ending, Ending::answered);
    crash(cluster, cluster.servers());
    EXPECT_TRUE(cluster.up().is_empty());
    EXPECT_EQ(cluster.leader_count(), 0U);
    EXPECT_EQ(cluster.store(node(1)), nullptr);
    restart(cluster, cluster.servers());
    EXPECT_EQ(cluster.up(), cluster.servers());
    EXPECT_EQ(perform(cluster, 2, Request::get("x")).response, Response::read("1"));
    EXPECT_TRUE(converges(cluster));
    EXPECT_TRUE(cluster.safety().findings().is_empty());
}

TEST(Cluster, ContinuesWithoutACrashedLeaderWhichCatchesUpLater) {
    Cluster cluster(cluster_of(3));
    const NodeId first = elect(cluster);
    perform(cluster, 1, Request::put("x", "1"));
    crash(cluster, NodeSet::of(first));
    EXPECT_FALSE(cluster.view(first).is_up);
    EXPECT_FALSE(cluster.is_leader(first));
    EXPECT_EQ(cluster.up(), cluster.servers() - NodeSet::of(first));

    const OperationResult result = perform(cluster, 1, Request::put("y", "2"));
    EXPECT_EQ(result.ending, Ending::answered);
    EXPECT_NE(result.by, first);
    EXPECT_FALSE(cluster.log_holds(first, "2"));
    restart(cluster, NodeSet::of(first));
    ASSERT_TRUE(converges(cluster));
    EXPECT_TRUE(cluster.has_committed(first, "2"));
    EXPECT_EQ(cluster.store(first)->read("x"), "1");
}

// An isolated leader doesn't step down, so two servers believe they lead.
TEST(Cluster, PrefersTheLeaderOfTheHighestTerm) {
    ClusterSettings settings = cluster_of(3);
    settings.raft.check_quorum = raft::Switch::off;
    settings.client.timeout = seconds(2);
    Cluster cluster(settings);
    const NodeId old = elect(cluster);
    const NodeSet rest = cluster.servers() - NodeSet::of(old);
    ASSERT_TRUE(converges(cluster));
    EXPECT_EQ(cluster.leader(NodeSet::of(old)), old);
    EXPECT_EQ(cluster.leader(rest), std::nullopt);

    cluster.world().inject(sim::Partition{{NodeSet::of(old), rest}});
    ASSERT_TRUE(run_until(cluster, [&] { return cluster.leader_count() == 2; }));
    const NodeId fresh = *cluster.leader(rest);
    EXPECT_EQ(cluster.leader(cluster.servers()), fresh);
    EXPECT_EQ(cluster.leader(NodeSet::of(old)), old);
    EXPECT_FALSE(is_converged(cluster));

    // The old leader can't commit its entry, and loses it when the new leader contacts it.
    EXPECT_EQ(perform(cluster, 1, Request::put("x", "lost"), old).ending, Ending::timed_out);
    EXPECT_TRUE(cluster.log_holds(old, "lost"));
    EXPECT_FALSE(cluster.has_committed(old, "lost"));
    EXPECT_FALSE(cluster.log_holds(fresh, "lost"));
    perform(cluster, 2, Request::put("x", "kept"), fresh);
    cluster.world().inject(sim::Heal{});
    ASSERT_TRUE(converges(cluster));
    EXPECT_FALSE(cluster.log_holds(old, "lost"));
    EXPECT_TRUE(cluster.has_committed(old, "kept"));
    EXPECT_TRUE(cluster.safety().findings().is_empty());
}

// Drops the answer to a write, so that its client retries. Returns the first violated property.
const raft::Violation* after_a_lost_answer(Cluster& cluster) {
    const NodeId leader = elect(cluster);
    const sim::OnLinks rule{.from = cluster.servers(),
                            .to = cluster.clients(),
                            .fault = MessageRule{MessageRule::Effect::drop},
                            .message_kind = static_cast<std::uint8_t>(raft::MessageKind::reply)};
    const std::uint64_t loss = cluster.world().inject(rule, milliseconds(250));
    EXPECT_EQ(perform(cluster, 1, Request::append("x", "a"), leader).ending, Ending::answered);
    EXPECT_EQ(cluster.world().fired(loss), 1U);
    EXPECT_TRUE(converges(cluster));
    return cluster.first_property();
}

TEST(Cluster, AppliesARetryOnceAndReportsAViolationOtherwise) {
    Cluster sound(cluster_of(3));
    EXPECT_EQ(after_a_lost_answer(sound), nullptr);
    EXPECT_EQ(sound.store(node(1))->read("x"), "a");

    const bugs::Planted planted("no_dedup");
    Cluster broken(cluster_of(3));
    const raft::Violation* found = after_a_lost_answer(broken);
    ASSERT_NE(found, nullptr);
    EXPECT_EQ(found->check, raft::Check::exactly_once);
    EXPECT_EQ(broken.store(node(1))->read("x"), "aa");
}

TEST(Cluster, LeavesTheOutcomeOfAbandonedOperationsUnknown) {
    Cluster cluster(cluster_of(3));
    crash(cluster, cluster.servers());
    cluster.submit(1, {OperationId{1}, Request::put("x", "1"), nobody, {}});
    cluster.submit(1, {OperationId{2}, Request::put("x", "2"), nobody, {}});
    EXPECT_FALSE(cluster.is_idle(1));
    cluster.abandon_operations();
    EXPECT_TRUE(cluster.is_idle(1));
    run_for(cluster, seconds(10));
    const auto& operations = cluster.operations().history().operations();
    ASSERT_EQ(operations.size(), 1U);
    EXPECT_EQ(operations[0].response.outcome, Outcome::unknown);
}

TEST(Cluster, AcceptsAnAdditionalProbeClient) {
    ClusterSettings settings = cluster_of(3);
    settings.clients = 0;
    Cluster cluster(settings);
    const std::uint32_t probe = cluster.add_probe_client();
    EXPECT_EQ(perform(cluster, probe, Request::put("x", "1")).ending, Ending::answered);
}

// While changes() is constant, no condition can change.
TEST(Cluster, CountsEveryChangeThatAConditionCanObserve) {
    Cluster cluster(cluster_of(3));
    std::uint64_t changes = cluster.seen().changes;
    const auto figures = [&cluster] {
        std::vector<std::uint64_t> all;
        for (const NodeId id : cluster.servers()) {
            const ServerView& view = cluster.view(id);
            for (const std::uint64_t figure :
                 {std::uint64_t{view.is_up}, static_cast<std::uint64_t>(view.role), view.term.value,
                  view.last.value, view.durable.value, view.committed.value, view.applied.value})
                all.push_back(figure);
        }
        return all;
    };
    std::vector<std::uint64_t> seen = figures();
    for (int i = 0; i < 3000; ++i) {
        if (i == 1000) crash(cluster, NodeSet::of(node(1)));
        if (i == 1500) restart(cluster, NodeSet::of(node(1)));
        cluster.step();
        const std::vector<std::uint64_t> now = figures();
        ASSERT_TRUE((cluster.seen().changes > changes || now == seen)) << "at step " << i;
        seen = now;
        changes = cluster.seen().changes;
    }
}

// A consensus that fails a CHECK at its first deadline.
class Promiser : public raft::Consensus {
    void start(LocalTime now, const raft::DiskImage&, raft::Effects& effects) override {
        effects.clear();
        effects.deadline = now + milliseconds(10);
    }
    void step(LocalTime, const raft::Input&, raft::Effects&) override {
        CHECK(false, "it was a promise");
    }
    raft::Committed committed(raft::Index) const override { return {}; }
};

TEST(Cluster, ReportsAFailedCheck) {
    ClusterSettings settings = cluster_of(3);
    settings.consensus = [](const raft::Settings&) { return std::make_unique<Promiser>(); };
    Cluster cluster(settings);
    EXPECT_FALSE(cluster.failed_check().has_value());
    run_for(cluster, seconds(1));
    ASSERT_TRUE(cluster.failed_check().has_value());
    EXPECT_EQ(cluster.failed_check()->file(), "tests/kv/cluster/cluster_test.cpp");
    EXPECT_EQ(cluster.world().now(), Time{milliseconds(10).us});
}

}  // namespace
}  // namespace whitewater::kv::cluster_test
