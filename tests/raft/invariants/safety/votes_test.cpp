// Tests the checks of votes, each with a violation and with correct behavior close to it.
#include <gtest/gtest.h>

#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::votes_test {
namespace {

TEST(VoteOncePerTerm, ReportsVotesForTwoCandidatesInOneTerm) {
    CheckerHarness harness;
    harness.term(n1, 4);
    harness.voted(n1, n2);
    harness.voted(n1, n3);
    EXPECT_EQ(harness.broken(), "vote_once_per_term ");
    EXPECT_TRUE(harness.reports(Check::vote_once_per_term, {"n1", "n3", "n2"}));
}

// A server that steps down must not clear the vote that it cast in the current term.
TEST(VoteOncePerTerm, ReportsASecondVoteAfterTheFirstWasCleared) {
    CheckerHarness harness;
    harness.term(n1, 4);
    harness.voted(n1, n1);
    harness.voted(n1, nobody);
    EXPECT_EQ(harness.broken(), "");  // only the second vote breaks the rule
    harness.voted(n1, n3);
    EXPECT_EQ(harness.broken(), "vote_once_per_term ");
}

TEST(VoteOncePerTerm, ReportsTwoVotesThatWereSent) {
    CheckerHarness harness;
    harness.term(n1, 4);
    harness.voted(n1, n2);
    harness.sync(n1);
    harness.send_vote(n1, n2);
    harness.send_vote(n1, n3);
    EXPECT_EQ(harness.broken(), "persisted_before_sent vote_once_per_term ");
}

TEST(VoteOncePerTerm, ReportsTwoVotesThatWereSentAfterARestart) {
    CheckerHarness harness;
    harness.term(n1, 4);
    harness.sync(n1);
    harness.crash(n1);
    harness.recover(n1);
    harness.send_vote(n1, n2);
    harness.send_vote(n1, n3);
    EXPECT_EQ(harness.broken(), "persisted_before_sent vote_once_per_term ");
}

TEST(VoteOncePerTerm, ReportsASecondVoteAfterARestart) {
    CheckerHarness harness;
    harness.term(n1, 4);
    harness.voted(n1, n2);
    harness.send_vote(n1, n2);  // before it was durable
    harness.crash(n1);
    harness.recover(n1);
    harness.term(n1, 4);
    harness.voted(n1, n3);
    EXPECT_EQ(harness.broken(), "persisted_before_sent vote_once_per_term ");
}

TEST(VoteOncePerTerm, ReportsASecondVoteAfterARestartThatKeptTheTerm) {
    CheckerHarness harness;
    harness.term(n1, 4);
    harness.sync(n1);
    harness.voted(n1, n2);
    harness.send_vote(n1, n2);
    harness.crash(n1);
    harness.recover(n1);
    harness.voted(n1, n3);
    EXPECT_EQ(harness.broken(), "persisted_before_sent vote_once_per_term ");
}

TEST(VoteOncePerTerm, ReportsARecoveredVoteThatDiffersFromTheOneSent) {
    CheckerHarness harness;
    harness.term(n1, 4);
    harness.voted(n1, n2);
    harness.send_vote(n1, n2);
    harness.crash(n1);
    harness.disk(n1).term = {4};
    harness.disk(n1).vote = n3;
    harness.recover(n1);
    EXPECT_EQ(harness.broken(), "persisted_before_sent vote_once_per_term ");
}

TEST(VoteOncePerTerm, ReportsASecondVoteAfterARecoveredOne) {
    CheckerHarness harness;
    harness.term(n1, 4);
    harness.sync(n1);
    harness.voted(n1, n2);
    harness.begin_write(n1);  // doesn't complete, but reaches the disk
    harness.crash(n1);
    harness.disk(n1).vote = n2;
    harness.recover(n1);
    EXPECT_EQ(harness.broken(), "");
    harness.voted(n1, n3);
    EXPECT_EQ(harness.broken(), "vote_once_per_term ");
}

TEST(VoteOncePerTerm, ReportsASecondVoteAfterADurableOneWasForgotten) {
    CheckerHarness harness;
    harness.term(n1, 4);
    harness.voted(n1, n2);
    harness.sync(n1);  // durable, but never sent
    harness.crash(n1);
    harness.disk(n1).vote = nobody;
    harness.recover(n1);
    harness.voted(n1, n3);
    EXPECT_EQ(harness.broken(), "durable_state_recovered vote_once_per_term ");
}

TEST(VoteOncePerTerm, AcceptsASecondVoteIfTheFirstWasNeitherSentNorDurable) {
    CheckerHarness harness;
    harness.term(n1, 4);
    harness.voted(n1, n2);
    harness.begin_write(n1);
    harness.crash(n1);
    harness.recover(n1);
    harness.term(n1, 4);
    harness.voted(n1, n3);
    EXPECT_EQ(harness.broken(), "");
}

TEST(VoteOncePerTerm, AcceptsAVoteInALaterTermAndTheSameVoteTwice) {
    CheckerHarness harness;
    harness.term(n1, 4);
    harness.voted(n1, n2);
    harness.voted(n1, n2);
    harness.term(n1, 5);
    harness.voted(n1, n3);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::vote_once_per_term), 2U);
}

TEST(CountsVotesSent, ReportsAVoteThatWasNeverSent) {
    CheckerHarness harness;
    harness.term(n1, 1);
    harness.role(n1, Role::candidate);
    harness.count_vote(n1, n2);
    EXPECT_EQ(harness.broken(), "counts_votes_sent ");
    EXPECT_TRUE(harness.reports(Check::counts_votes_sent, {"n1", "n2"}));
}

TEST(CountsVotesSent, ReportsAVoteFromAServerThatSentNone) {
    CheckerHarness harness;
    harness.term(n1, 1);
    harness.role(n1, Role::candidate);
    harness.term(n2, 1);
    harness.voted(n2, n1);
    harness.sync(n2);
    harness.send_vote(n2, n1);
    harness.count_vote(n1, n2);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::counts_votes_sent), 1U);
    harness.count_vote(n1, n3);
    EXPECT_EQ(harness.broken(), "counts_votes_sent ");
}

TEST(CountsVotesSent, ReportsAVoteOfAnEarlierTerm) {
    CheckerHarness harness(5);
    harness.term(n1, 1);
    harness.role(n1, Role::candidate);
    harness.term(n2, 1);
    harness.voted(n2, n1);
    harness.sync(n2);
    harness.send_vote(n2, n1);
    harness.term(n1, 2);
    harness.role(n1, Role::candidate);
    harness.count_vote(n1, n2);
    EXPECT_EQ(harness.broken(), "counts_votes_sent ");
    Observation stale;  // the same, but with the term of the vote
    stale.kind = ObservationKind::vote_received;
    stale.node = n1;
    stale.peer = n2;
    stale.term = {1};
    harness.observe(stale);
    EXPECT_EQ(harness.safety.findings().count(Check::counts_votes_sent), 2U);
}

TEST(CountsVotesSent, ReportsAVoteThatWasSentToAnotherCandidate) {
    CheckerHarness harness;
    harness.elect(n3, 1, n2);
    harness.term(n1, 1);
    harness.role(n1, Role::candidate);
    harness.count_vote(n1, n2);
    EXPECT_EQ(harness.broken(), "counts_votes_sent ");
}

TEST(CountsVotesSent, IgnoresPreVotesAndTheCandidatesOwnVote) {
    CheckerHarness harness;
    harness.term(n1, 1);
    harness.role(n1, Role::pre_candidate);
    harness.count_vote(n1, n2);
    harness.role(n1, Role::candidate);
    harness.count_vote(n1, n1);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::counts_votes_sent), 0U);
}

}  // namespace
}  // namespace whitewater::raft::votes_test
