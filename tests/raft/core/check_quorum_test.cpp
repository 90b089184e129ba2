// CheckQuorum: a working leader stays, and an isolated one steps down (§4.2.3, §6.2).
#include <gtest/gtest.h>

#include "tests/raft/core/elections.hpp"

namespace whitewater::raft::check_quorum_test {
namespace {

TEST(CheckQuorum, VoterThatHearsFromALeaderIgnoresCandidates) {
    RaftHarness cluster(3);
    cluster.elect(s1, NodeSet::of(s2, s3));
    cluster.deliver_all();
    cluster.inject(s3, s2, vote_request(9, {{9}, {9}}));
    EXPECT_EQ(cluster.core(s2).term(), Term{1});
    cluster.skip(milliseconds(150));
    cluster.inject(s3, s2, vote_request(9, {{9}, {9}}));
    EXPECT_EQ(vote_of(cluster, s2), s3);
}

TEST(CheckQuorum, LeaderIgnoresCandidates) {
    RaftHarness cluster(3);
    cluster.elect(s1, NodeSet::of(s2, s3));
    cluster.inject(s3, s1, vote_request(9, {{9}, {9}}));
    EXPECT_EQ(cluster.core(s1).role(), Role::leader);
}

TEST(CheckQuorum, WithoutItNobodyIgnoresAHigherTerm) {
    RaftHarness cluster(plain(3));
    cluster.elect(s1, NodeSet::of(s2, s3));
    cluster.deliver_all();
    cluster.inject(s3, s2, vote_request(9, {{9}, {9}}));
    EXPECT_EQ(vote_of(cluster, s2), s3);
    cluster.inject(s3, s1, vote_request(9, {{9}, {9}}));
    EXPECT_EQ(cluster.core(s1).role(), Role::follower);
}

TEST(CheckQuorum, WithoutItAnIsolatedLeaderStaysLeader) {
    RaftHarness cluster(plain(3));
    cluster.elect(s1, NodeSet::of(s2, s3));
    for (int i = 0; i < 20; ++i) cluster.time_out(s1);
    EXPECT_EQ(cluster.core(s1).role(), Role::leader);
}

TEST(CheckQuorum, LeaderStepsDownAnElectionTimeoutAfterItLastHeardFromAQuorum) {
    RaftHarness cluster(5);
    cluster.elect(s1, NodeSet::of(s2, s3));
    cluster.lose_all();
    cluster.skip(milliseconds(200));
    cluster.time_out(s1);
    cluster.deliver(s1, s2);
    cluster.deliver(s2, s1);  // two of five are no majority
    cluster.skip(milliseconds(50));
    cluster.time_out(s1);
    EXPECT_EQ(cluster.core(s1).role(), Role::leader);
    cluster.skip(milliseconds(50));
    cluster.time_out(s1);
    EXPECT_EQ(cluster.core(s1).role(), Role::follower);
    EXPECT_EQ(cluster.core(s1).term(), Term{1});
}

TEST(CheckQuorum, SettingTheClockBackDoesNotKeepALeaderLonger) {
    RaftHarness cluster(3);
    cluster.elect(s1, NodeSet::of(s2, s3));
    cluster.deliver_all();
    cluster.set_back(milliseconds(100));
    cluster.propose(s1, "x");  // makes it read its clock
    cluster.lose_all();
    cluster.skip(milliseconds(300));
    cluster.time_out(s1);
    EXPECT_EQ(cluster.core(s1).role(), Role::follower);
}

// Each time, the leader can't know how much time has passed since its last step.
TEST(CheckQuorum, SettingTheClockBackAgainAndAgainDoesNotKeepALeaderLonger) {
    RaftHarness cluster(3);
    cluster.elect(s1, NodeSet::of(s2, s3));
    cluster.deliver_all();
    for (int i = 0; i < 10; ++i) {
        cluster.skip(milliseconds(40));
        cluster.set_back(seconds(1));
        cluster.propose(s1, "x");  // makes it read its clock
        cluster.wait({});
        cluster.lose_all();
    }
    EXPECT_EQ(cluster.core(s1).role(), Role::follower);
}

TEST(CheckQuorum, SettingTheClockBackGivesALoneLeaderNoDeadline) {
    RaftHarness cluster(1);
    cluster.elect(s1, {});
    cluster.set_back(seconds(1));
    cluster.propose(s1, "x");  // makes it read its clock
    EXPECT_EQ(cluster.core(s1).deadline(), LocalTime::never());
}

// After a failed election, a server is in a higher term, and the others ignore its requests.
TEST(CheckQuorum, ServerStuckInAHigherTermCausesAnElection) {
    RaftHarness cluster(3);
    cluster.elect(s1, NodeSet::of(s2));
    cluster.deliver_between(NodeSet::of(s1, s2));
    cluster.lose_all();
    cluster.inject(s2, s3, vote_request(6));
    cluster.lose_all();
    cluster.time_out(s1);
    cluster.deliver(s1, s3);
    cluster.deliver(s3, s1);
    EXPECT_EQ(cluster.core(s1).role(), Role::follower);
    cluster.elect(s1, NodeSet::of(s2, s3));
    EXPECT_GT(cluster.core(s1).term(), Term{6});
}

}  // namespace
}  // namespace whitewater::raft::check_quorum_test
