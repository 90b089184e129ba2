// Tests what a crash may lose and what a restart must recover.
#include <gtest/gtest.h>

#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::recovery_test {
namespace {

TEST(DurableStateRecovered, ReportsALostDurableEntry) {
    CheckerHarness harness;
    harness.append(n1, 1);
    harness.append(n1, 1);
    harness.sync(n1);
    harness.crash(n1);
    harness.disk(n1).log.pop_back();
    harness.disk(n1).hash.pop_back();
    harness.recover(n1);
    EXPECT_EQ(harness.broken(), "durable_state_recovered ");
    EXPECT_TRUE(
        harness.reports(Check::durable_state_recovered, {"n1", "1 (term 1)", "2 (term 1)"}));
}

TEST(DurableStateRecovered, CoversALogThatWasThereAtTheFirstStart) {
    CheckerHarness harness;
    harness.disk(n1) = {{4}, nobody, {{{1}, {1}}, {{4}, {2}}}, {11, 12}};
    harness.recover(n1);
    EXPECT_EQ(harness.broken(), "");
    harness.crash(n1);
    harness.disk(n1).log.pop_back();
    harness.disk(n1).hash.pop_back();
    harness.recover(n1);
    EXPECT_EQ(harness.broken(), "durable_state_recovered ");
}

TEST(DurableStateRecovered, LogsAtTheFirstStartMustMatch) {
    CheckerHarness harness;
    harness.disk(n1) = {{4}, nobody, {{{1}, {1}}, {{4}, {2}}}, {11, 12}};
    harness.disk(n2) = {{4}, nobody, {{{2}, {1}}, {{4}, {2}}}, {21, 22}};
    harness.recover(n1);
    harness.recover(n2);
    EXPECT_EQ(harness.broken(), "log_matching ");
}

TEST(DurableStateRecovered, ReportsALostLog) {
    CheckerHarness harness;
    harness.append(n1, 1);
    harness.sync(n1);
    harness.crash(n1);
    harness.disk(n1) = {};
    harness.recover(n1);
    EXPECT_EQ(harness.broken(), "durable_state_recovered ");
}

TEST(DurableStateRecovered, ReportsRecoveredEntriesThatHadBeenReplaced) {
    CheckerHarness harness;
    harness.append(n1, 1);
    harness.sync(n1);
    const CheckerHarness::State old = harness.disk(n1);
    harness.truncate(n1, 1);
    harness.append(n1, 2);
    harness.sync(n1);
    harness.crash(n1);
    harness.disk(n1) = old;
    harness.recover(n1);
    EXPECT_EQ(harness.broken(), "durable_state_recovered ");
}

TEST(DurableStateRecovered, ReportsAForgottenVote) {
    CheckerHarness harness;
    harness.term(n1, 3);
    harness.voted(n1, n2);
    harness.sync(n1);
    harness.crash(n1);
    harness.disk(n1).vote = nobody;
    harness.recover(n1);
    EXPECT_EQ(harness.broken(), "durable_state_recovered ");
    EXPECT_TRUE(harness.reports(Check::durable_state_recovered, {"n1", "n2"}));
}

TEST(DurableStateRecovered, IsCheckedEvenIfTheCrashWasNotReported) {
    CheckerHarness harness;
    harness.append(n1, 1);
    harness.sync(n1);
    harness.disk(n1) = {};
    harness.recover(n1);
    EXPECT_EQ(harness.broken(), "durable_state_recovered ");
}

TEST(DurableStateRecovered, AcceptsALaterTermThatReachedTheDiskInTime) {
    CheckerHarness harness;
    harness.term(n1, 3);
    harness.voted(n1, n2);
    harness.sync(n1);
    harness.term(n1, 4);
    harness.begin_write(n1);
    harness.crash(n1);
    harness.disk(n1).term = {4};
    harness.disk(n1).vote = nobody;
    harness.recover(n1);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::durable_state_recovered), 0U);
}

TEST(DurableStateRecovered, ComparesADurableVote) {
    CheckerHarness harness;
    harness.recover(n1);  // its first start, when nothing was durable
    EXPECT_EQ(harness.safety.comparisons(Check::durable_state_recovered), 0U);
    harness.term(n1, 3);
    harness.voted(n1, n2);
    harness.sync(n1);
    harness.crash(n1);
    harness.recover(n1);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::durable_state_recovered), 1U);
}

TEST(DurableStateRecovered, AcceptsTheLossOfAnEntryThatWasNotDurable) {
    CheckerHarness harness;
    harness.append(n1, 1);
    harness.sync(n1);
    harness.append(n1, 1);
    harness.begin_write(n1);
    harness.crash(n1);
    harness.recover(n1);
    harness.append(n1, 2);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::durable_state_recovered), 1U);
}

TEST(DurableStateRecovered, AcceptsAWriteThatReachedTheDiskInTime) {
    CheckerHarness harness;
    harness.append(n1, 1);
    harness.term(n1, 2);
    harness.voted(n1, n2);
    harness.begin_write(n1);
    const CheckerHarness::State memory = harness.memory(n1);
    harness.crash(n1);
    harness.disk(n1) = memory;
    harness.recover(n1);
    harness.send_vote(n1, n2);  // the vote is durable now
    harness.ack(n1, n2, 1);
    EXPECT_EQ(harness.broken(), "");
}

// The truncation was being written, so it may have reached the disk.
TEST(DurableStateRecovered, AcceptsATruncationThatReachedTheDiskInTime) {
    CheckerHarness harness;
    harness.append(n1, 1);
    harness.append(n1, 1);
    harness.sync(n1);
    harness.truncate(n1, 2);
    harness.append(n1, 2);
    harness.begin_write(n1);
    harness.crash(n1);
    harness.disk(n1).log.pop_back();
    harness.disk(n1).hash.pop_back();
    harness.recover(n1);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::durable_state_recovered), 1U);
}

// A crash clears the server's role, its commit and applied indexes, and what it knew of followers.
TEST(Crash, ClearsWhatWasOnlyInMemory) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.replicate(n1, n2);
    harness.commit(n1, 2);
    harness.apply(n1, 1);
    harness.crash(n1);
    harness.recover(n1);
    harness.term(n1, 2);
    harness.truncate(n1, 2);  // as a follower
    harness.append(n1, 2);
    harness.append(n3, 1);
    harness.elect(n3, 3, n3);
    EXPECT_EQ(harness.safety.findings().count(Check::leader_append_only), 0U);
    EXPECT_EQ(harness.safety.findings().count(Check::keeps_committed), 0U);
}

TEST(Crash, KeepsTheDurableLogForCounting) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.commit(n1, 1);
    harness.crash(n2);
    harness.acknowledge(n1, 1);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::acknowledged_before_durable), 1U);
}

TEST(Crash, RestartsTheTokens) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n1, 1);
    harness.append(n2, 1);
    harness.begin_write(n2);
    harness.crash(n2);
    harness.recover(n2);
    harness.append(n2, 1);
    harness.begin_write(n2);
    harness.end_write(n2);  // token 1 again
    harness.ack(n2, n1, 1);
    EXPECT_EQ(harness.broken(), "");
}

}  // namespace
}  // namespace whitewater::raft::recovery_test
