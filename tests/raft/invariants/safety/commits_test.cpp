// Tests the checks of commits, each with a violation and with correct behavior close to it.
#include <gtest/gtest.h>

#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::commits_test {
namespace {

TEST(CommitRecount, ReportsACommitWithoutAMajority) {
    CheckerHarness harness(5);
    harness.term(n3, 1);
    harness.voted(n3, n1);
    harness.sync(n3);
    harness.send_vote(n3, n1);
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.commit(n1, 1);
    EXPECT_EQ(harness.broken(), "quorum_recount ");
    EXPECT_TRUE(harness.reports(Check::quorum_recount, {"1 (term 1)", "only n1 and n2"}));
}

TEST(CommitRecount, DoesNotCountTheLeadersLogBeforeItIsDurable) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n1, 1);
    harness.append(n2, 1);
    harness.sync(n2);
    harness.ack(n2, n1, 1);
    harness.begin_write(n1);
    harness.commit(n1, 1);
    EXPECT_EQ(harness.broken(), "quorum_recount ");
}

TEST(CommitRecount, DoesNotCountAnAcknowledgementThatWasSentBeforeItWasDurable) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n1, 1);
    harness.sync(n1);
    harness.append(n2, 1);
    harness.ack(n2, n1, 1);
    harness.sync(n2);
    harness.commit(n1, 1);
    EXPECT_EQ(harness.broken(), "persisted_before_sent quorum_recount ");
}

TEST(CommitRecount, DoesNotCountAcknowledgementsOfAnEarlierTerm) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.elect(n1, 2, n2);
    harness.ack(n2, n1, 1, 1);  // durable, but for the earlier term
    harness.commit(n1, 1);
    EXPECT_EQ(harness.broken(), "quorum_recount commits_own_term_only ");
}

TEST(CommitRecount, DoesNotCountAcknowledgementsToAnotherServer) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n1, 1);
    harness.sync(n1);
    harness.append(n2, 1);
    harness.sync(n2);
    harness.ack(n2, n3, 1);
    harness.commit(n1, 1);
    EXPECT_EQ(harness.broken(), "quorum_recount ");
}

TEST(CommitRecount, DoesNotCountNonVoters) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n4);
    harness.commit(n1, 1);
    EXPECT_EQ(harness.broken(), "quorum_recount ");
}

TEST(CommitRecount, DoesNotCountAnOlderAcknowledgementForALaterEntry) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.append(n1, 1);
    harness.sync(n1);
    harness.commit(n1, 2);
    EXPECT_EQ(harness.broken(), "quorum_recount ");
}

// §10.2.1: a leader may write to its own disk in parallel with its followers.
TEST(CommitRecount, AcceptsAMajorityWithoutTheLeader) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n1, 1);
    harness.term(n3, 1);
    for (NodeId follower : {n2, n3}) {
        harness.append(follower, 1);
        harness.sync(follower);
        harness.ack(follower, n1, 1);
    }
    harness.ack(n2, n1, 0);  // an earlier one that is sent late
    harness.commit(n1, 1);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::quorum_recount), 2U);
}

// Figure 8 of the short paper: a majority has an entry of an earlier term, and the leader counts
// it.
TEST(CommitsOwnTermOnly, ReportsAnOldEntryCommittedByCountingReplicas) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n1, 1);
    harness.sync(n1);
    harness.elect(n1, 2, n2);
    harness.append(n2, 1);
    harness.sync(n2);
    harness.ack(n2, n1, 1);
    harness.commit(n1, 1);
    EXPECT_EQ(harness.broken(), "commits_own_term_only ");
    EXPECT_TRUE(harness.reports(Check::commits_own_term_only, {"n1", "1 (term 1)"}));
}

TEST(CommitsOwnTermOnly, AcceptsAnOldEntryCommittedWithANewOne) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n1, 1);
    harness.elect(n1, 2, n2);
    harness.append(n2, 1);
    harness.replicate(n1, n2);
    harness.commit(n1, 2);
    harness.commit(n2, 1);  // a follower may learn of commits step by step
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::commits_own_term_only), 1U);
}

TEST(LeaderCommitsFirst, ReportsAFollowerThatCommitsBeforeTheLeader) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.commit(n2, 1);
    EXPECT_EQ(harness.broken(), "leader_commits_first ");
    EXPECT_TRUE(harness.reports(Check::leader_commits_first, {"n2", "1 (term 1)"}));
}

TEST(LeaderCommitsFirst, DoesNotRecordWhatOnlyAFollowerCommitted) {
    CheckerHarness harness;
    harness.append(n3, 1);
    harness.commit(n3, 1);
    harness.elect(n1, 2, n2);
    harness.replicate(n1, n2);
    harness.commit(n1, 1);
    EXPECT_EQ(harness.broken(), "leader_commits_first ");
}

TEST(LeaderCommitsFirst, AcceptsAFollowerThatCommitsAfterTheLeader) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.commit(n1, 1);
    harness.commit(n2, 1);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::leader_commits_first), 1U);
}

TEST(CommitWithinLog, ReportsACommitOfAMissingEntry) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.commit(n1, 1);
    harness.memory(n3).log = harness.memory(n1).log;
    harness.memory(n3).hash = harness.memory(n1).hash;
    harness.commit(n3, 1);
    EXPECT_EQ(harness.broken(), "commit_within_log ");
    EXPECT_TRUE(harness.reports(Check::commit_within_log, {"n3", "1 (term 1)"}));
}

TEST(CommitWithinLog, AcceptsACommitOfAnEntryInTheLog) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.commit(n1, 1);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::commit_within_log), 1U);
}

TEST(CommitWithinLog, ReportsACommitOfAnEntryWithAnotherTerm) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.commit(n1, 1);
    harness.append(n3, 2);
    harness.memory(n3).log = harness.memory(n1).log;
    harness.commit(n3, 1);
    EXPECT_EQ(harness.broken(), "commit_within_log ");
}

TEST(MonotonicCommit, ReportsACommitIndexThatDecreases) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.replicate(n1, n2);
    harness.commit(n1, 2);
    harness.commit(n2, 2);
    harness.commit(n2, 1);
    EXPECT_EQ(harness.broken(), "monotonic_commit ");
    EXPECT_TRUE(harness.reports(Check::monotonic_commit, {"n2"}));
}

TEST(MonotonicCommit, AcceptsALowerCommitIndexAfterARestart) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.replicate(n1, n2);
    harness.commit(n1, 2);
    harness.commit(n2, 2);
    harness.crash(n2);
    harness.recover(n2);
    harness.commit(n2, 1);
    harness.commit(n2, 1);  // repeating it is fine, too
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::monotonic_commit), 4U);
}

}  // namespace
}  // namespace whitewater::raft::commits_test
