// Tests the checks of terms and elections, each with a violation and with correct behavior close to
// it.
#include <gtest/gtest.h>

#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::elections_test {
namespace {

TEST(ElectionSafety, ReportsTwoLeadersInOneTerm) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.elect(n3, 1, n2);
    EXPECT_EQ(harness.broken(), "election_safety vote_once_per_term keeps_saved_vote ");
    EXPECT_TRUE(harness.reports(Check::election_safety, {"n3", "n1"}));
    EXPECT_EQ(harness.first(Check::election_safety)->involved, (std::vector<NodeId>{n3, n1}));
}

TEST(ElectionSafety, RemembersALeaderThatCrashed) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.crash(n1);
    harness.elect(n2, 2, n3);
    harness.elect(n3, 1, n3);
    EXPECT_TRUE(harness.reports(Check::election_safety, {"n3", "n1"}));
}

TEST(ElectionSafety, ComparesEveryFurtherLeaderWithTheFirst) {
    CheckerHarness harness;
    for (NodeId n : {n1, n2, n3}) harness.elect(n, 1, n);
    EXPECT_EQ(harness.safety.findings().count(Check::election_safety), 2U);
    for (const Violation& violation : harness.safety.findings().all()) {
        if (violation.check == Check::election_safety) {
            EXPECT_EQ(violation.involved.back(), n1);
        }
    }
}

TEST(ElectionSafety, ReportsOneServerElectedTwiceInOneTerm) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.crash(n1);
    harness.recover(n1);
    harness.role(n1, Role::leader);
    EXPECT_EQ(harness.broken(), "election_safety ");
    EXPECT_TRUE(harness.reports(Check::election_safety, {"n1"}));
}

TEST(ElectionSafety, AcceptsOneLeaderInEachTerm) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.elect(n3, 2, n2);
    harness.elect(n1, 3, n2);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::election_safety), 3U);
}

TEST(ElectionSafety, AcceptsARepeatedObservationOfOneElection) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.role(n1, Role::leader);
    EXPECT_EQ(harness.broken(), "");
}

// n3 wins term 2 before the votes for n1 in term 1 have arrived.
TEST(ElectionSafety, AcceptsAnElectionOfAnOlderTermThatEndsLate) {
    CheckerHarness harness;
    harness.term(n1, 1);
    harness.role(n1, Role::candidate);
    harness.voted(n1, n1);
    harness.sync(n1);
    harness.term(n2, 1);
    harness.voted(n2, n1);
    harness.sync(n2);
    harness.send_vote(n2, n1);
    harness.elect(n3, 2, n2);
    harness.replicate(n3, n2);
    harness.commit(n3, 1);
    harness.count_vote(n1, n2);
    harness.role(n1, Role::leader);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::election_safety), 2U);
}

TEST(QuorumRecount, ReportsALeaderWithoutAMajorityOfVotes) {
    CheckerHarness harness(5);
    harness.elect(n1, 1, n2);
    EXPECT_EQ(harness.broken(), "quorum_recount ");
    EXPECT_TRUE(harness.reports(Check::quorum_recount, {"only n1 and n2"}));
}

TEST(QuorumRecount, DoesNotAcceptHalfOfTheVoters) {
    CheckerHarness harness(4);
    harness.elect(n1, 1, n2);
    EXPECT_EQ(harness.broken(), "quorum_recount ");
}

TEST(QuorumRecount, DoesNotCountAVoteThatWasSentBeforeItWasDurable) {
    CheckerHarness harness;
    harness.term(n1, 1);
    harness.role(n1, Role::candidate);
    harness.voted(n1, n1);
    harness.sync(n1);
    harness.term(n2, 1);
    harness.voted(n2, n1);
    harness.send_vote(n2, n1);
    harness.sync(n2);
    harness.count_vote(n1, n2);
    harness.role(n1, Role::leader);
    EXPECT_EQ(harness.broken(), "persisted_before_sent quorum_recount ");
}

TEST(QuorumRecount, DoesNotCountALeadersOwnVoteBeforeItIsDurable) {
    CheckerHarness harness;
    harness.term(n1, 1);
    harness.role(n1, Role::candidate);
    harness.voted(n1, n1);
    harness.term(n2, 1);
    harness.voted(n2, n1);
    harness.sync(n2);
    harness.send_vote(n2, n1);
    harness.role(n1, Role::leader);
    EXPECT_EQ(harness.broken(), "quorum_recount ");
}

// The leader's disk has only its vote for itself in the term before.
TEST(QuorumRecount, DoesNotCountALeadersOwnDurableVoteOfAnEarlierTerm) {
    CheckerHarness harness;
    harness.term(n1, 1);
    harness.voted(n1, n1);
    harness.sync(n1);
    harness.term(n1, 2);
    harness.role(n1, Role::candidate);
    harness.voted(n1, n1);
    harness.term(n2, 2);
    harness.voted(n2, n1);
    harness.sync(n2);
    harness.send_vote(n2, n1);
    harness.role(n1, Role::leader);
    EXPECT_EQ(harness.broken(), "quorum_recount ");
}

TEST(QuorumRecount, DoesNotCountALeadersOwnVoteForAnotherCandidate) {
    CheckerHarness harness;
    harness.term(n1, 2);
    harness.voted(n1, n3);
    harness.sync(n1);
    harness.role(n1, Role::candidate);
    harness.term(n2, 2);
    harness.voted(n2, n1);
    harness.sync(n2);
    harness.send_vote(n2, n1);
    harness.role(n1, Role::leader);
    EXPECT_EQ(harness.broken(), "quorum_recount ");
}

TEST(QuorumRecount, DoesNotCountVotesOfAnEarlierTerm) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.term(n1, 2);
    harness.role(n1, Role::candidate);
    harness.voted(n1, n1);
    harness.sync(n1);
    harness.role(n1, Role::leader);
    EXPECT_EQ(harness.broken(), "quorum_recount ");
}

TEST(QuorumRecount, DoesNotCountAVoteOfAnEarlierTermThatIsSentLate) {
    CheckerHarness harness(5);
    harness.term(n3, 1);
    harness.voted(n3, n1);
    harness.sync(n3);
    harness.term(n4, 2);
    harness.voted(n4, n1);
    harness.sync(n4);
    harness.send_vote(n4, n1);
    harness.send_vote(n3, n1);
    harness.term(n1, 2);
    harness.role(n1, Role::candidate);
    harness.voted(n1, n1);
    harness.sync(n1);
    harness.role(n1, Role::leader);
    EXPECT_TRUE(harness.reports(Check::quorum_recount, {"only n1 and n4"}));
}

TEST(QuorumRecount, DoesNotCountNonVoters) {
    CheckerHarness harness;
    harness.elect(n1, 1, n4);
    EXPECT_EQ(harness.broken(), "quorum_recount ");
}

TEST(QuorumRecount, CountsTheVotesOfAllVoters) {
    CheckerHarness harness(5);
    for (NodeId voter : {n4, n5}) {
        harness.term(voter, 1);
        harness.voted(voter, n1);
        harness.sync(voter);
        harness.send_vote(voter, n1);
    }
    harness.elect(n1, 1, n2);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::quorum_recount), 1U);
}

TEST(MonotonicTerm, ReportsATermThatDecreases) {
    CheckerHarness harness;
    harness.term(n1, 4);
    harness.term(n1, 3);
    EXPECT_EQ(harness.broken(), "monotonic_term ");
    EXPECT_TRUE(harness.reports(Check::monotonic_term, {"n1"}));
}

TEST(MonotonicTerm, ReportsARoleAndAVoteInAnOlderTerm) {
    CheckerHarness harness;
    harness.term(n1, 4);
    harness.memory(n1).term = {3};
    harness.voted(n1, n2);
    EXPECT_EQ(harness.safety.findings().count(Check::monotonic_term), 1U);
    harness.role(n1, Role::candidate);
    EXPECT_EQ(harness.safety.findings().count(Check::monotonic_term), 2U);
}

TEST(MonotonicTerm, ReportsADurableTermThatARestartForgot) {
    CheckerHarness harness;
    harness.term(n1, 4);
    harness.sync(n1);
    harness.crash(n1);
    harness.disk(n1).term = {3};
    harness.recover(n1);
    EXPECT_EQ(harness.broken(), "monotonic_term ");
}

TEST(MonotonicTerm, AcceptsARestartThatForgetsATermThatWasNotDurable) {
    CheckerHarness harness;
    harness.term(n1, 3);
    harness.sync(n1);
    harness.term(n1, 4);
    harness.begin_write(n1);
    harness.crash(n1);
    harness.recover(n1);
    harness.term(n1, 4);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::monotonic_term), 4U);
}

}  // namespace
}  // namespace whitewater::raft::elections_test
