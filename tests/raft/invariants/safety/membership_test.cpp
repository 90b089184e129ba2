// The checks of configurations and leases, with scripted servers.
#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::membership_test {
namespace {

struct Changing : CheckerHarness {
    explicit Changing(std::uint32_t voters = 3) : CheckerHarness(voters) {}

    void lease(NodeId n, Duration lasting) {
        Observation said;
        said.kind = ObservationKind::leased;
        said.node = n;
        said.hash = static_cast<std::uint64_t>((now + lasting).us);
        observe(said);
    }
};

bool have_separate_majorities(const Configuration& a, const Configuration& b) {
    for (std::uint64_t bits = 0; bits < 128; bits += 2) {
        const NodeSet side = NodeSet::from_bits(bits);
        if (a.is_met_by(side) && b.is_met_by(NodeSet::first(6) - side)) return true;
    }
    return false;
}

TEST(OverlappingQuorums, AgreesWithTryingEverySplitOfSixServers) {
    for (std::uint32_t voters = 1; voters <= 6; ++voters)
        for (std::uint64_t bits = 2; bits < 128; bits += 2) {
            const Configuration next(NodeSet::from_bits(bits));
            Changing cluster(voters);
            cluster.term(n1, 1);
            cluster.configure(n1, next);
            EXPECT_EQ(cluster.first(Check::overlapping_quorums) != nullptr,
                      have_separate_majorities(Configuration(NodeSet::first(voters)), next))
                << voters << " to " << describe(next);
        }
}

TEST(OneChangeAtATime, ReportsOnlyTheSecondUncommittedChange) {
    Changing cluster;
    cluster.elect(n1, 1, n2);
    cluster.replicate(n1, n2);
    cluster.commit(n1, 1);
    cluster.configure(n1, Configuration(NodeSet::first(4)));
    EXPECT_EQ(cluster.broken(), "");
    cluster.configure(n1, Configuration(NodeSet::first(5)));
    EXPECT_EQ(cluster.failures(), "one_change_at_a_time.not_committed ");
}

TEST(LatestConfiguration, FollowsTheLogAndNotTheServersWord) {
    Changing cluster;
    cluster.term(n2, 1);
    cluster.configure(n2, Configuration(NodeSet::first(2)));
    cluster.sync(n2);
    EXPECT_EQ(cluster.broken(), "");
    cluster.truncate(n2, 1);
    cluster.sync(n2);
    EXPECT_TRUE(cluster.reports(Check::latest_configuration, {"'n1 n2'", "'n1 n2 n3'"}));
}

TEST(ExclusiveLease, IsAHazardOnceTheLaterLeaderCommits) {
    Changing cluster;
    cluster.elect(n1, 1, n2);
    cluster.lease(n1, seconds(1));
    cluster.replicate(n1, n2);
    cluster.commit(n2, 1);  // its own follower may know first
    cluster.elect(n2, 2, n3);
    cluster.lease(n2, seconds(1));
    EXPECT_EQ(cluster.failures(), "");
    cluster.replicate(n2, n3);
    cluster.commit(n2, 2);
    EXPECT_EQ(cluster.failures(), "exclusive_lease.commit ");
    cluster.lease(n1, seconds(1));
    EXPECT_EQ(cluster.failures(), "exclusive_lease.commit exclusive_lease.two_leases ");
}

TEST(ExclusiveLease, EndsWithItsTimeOrItsHolder) {
    Changing cluster;
    cluster.lease(n1, seconds(1));
    cluster.now = cluster.now + milliseconds(998);  // each observation adds 1 ms
    cluster.lease(n2, seconds(1));
    cluster.crash(n2);
    cluster.lease(n3, seconds(1));
    EXPECT_EQ(cluster.broken(), "");
    cluster.lease(n1, seconds(1));
    EXPECT_TRUE(cluster.reports(Check::exclusive_lease, {"n1", "n3"}));
}

}  // namespace
}  // namespace whitewater::raft::membership_test
