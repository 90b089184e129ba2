// Tests the checks of acknowledged writes, each with a violation and with correct behavior close to
// it.
#include <gtest/gtest.h>

#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::safety_durability_test {
namespace {

// n1 leads. The entry at index 1 is on the disks of n1 and n2, committed, and acknowledged.
void acknowledge_one(CheckerHarness& harness) {
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.commit(n1, 1);
    harness.acknowledge(n1, 1);
}

TEST(Durability, ReportsALeaderWithoutAnAcknowledgedWrite) {
    CheckerHarness harness;
    acknowledge_one(harness);
    harness.elect(n3, 2, n2);
    EXPECT_EQ(harness.broken(), "leader_completeness durability ");
    EXPECT_TRUE(harness.reports(Check::durability, {"n3", "1 (term 1)", "n1", "n2"}));
    // Users notice the lost write, so it names the verdict.
    EXPECT_EQ(harness.safety.findings().first_property()->check, Check::durability);
}

TEST(Durability, RequiresTheLastAcknowledgedWriteOfALeader) {
    CheckerHarness harness;
    acknowledge_one(harness);
    harness.replicate(n1, n2);
    harness.commit(n1, 2);
    harness.acknowledge(n1, 2);
    harness.acknowledge(n1, 1);  // an earlier write, acknowledged late
    harness.append(n3, 1);
    harness.elect(n3, 2, n2);
    EXPECT_EQ(harness.broken(), "leader_completeness durability ");
}

TEST(Durability, NamesALoggedReadOnlyIfNoWriteIsLost) {
    for (const bool has_write : {true, false}) {
        CheckerHarness harness;
        acknowledge_one(harness);
        harness.replicate(n1, n2);
        harness.commit(n1, 2);
        harness.safety.acknowledged_read({Term{1}, Index{2}}, n1, harness.now, 0);
        if (has_write) harness.append(n3, 1);
        harness.elect(n3, 2, n2);
        EXPECT_TRUE(harness.reports(
            Check::durability, {has_write ? "2 (term 1), a logged read" : "1 (term 1), a write"}));
    }
}

TEST(Durability, DoesNotRequireUnacknowledgedWritesOfALeader) {
    CheckerHarness harness;
    acknowledge_one(harness);
    harness.replicate(n1, n2);
    harness.commit(n1, 2);
    harness.append(n3, 1);
    harness.elect(n3, 2, n2);
    EXPECT_EQ(harness.broken(), "leader_completeness ");
    EXPECT_EQ(harness.safety.comparisons(Check::durability), 1U);
}

TEST(Durability, ReportsALostWriteThatWasAcknowledgedBeforeItsCommit) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n1, 1);
    harness.acknowledge(n1, 1);
    EXPECT_EQ(harness.broken(), "acknowledged_before_durable ");
    harness.elect(n3, 2, n2);
    EXPECT_EQ(harness.broken(), "durability acknowledged_before_durable ");
}

TEST(Durability, ReportsAnAcknowledgedWriteThatALaterLeaderLacks) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n1, 1);
    harness.elect(n3, 2, n2);
    harness.acknowledge(n1, 1);
    EXPECT_EQ(harness.broken(), "durability acknowledged_before_durable ");
    EXPECT_TRUE(harness.reports(Check::durability, {"1 (term 1)", "n3"}));
}

TEST(Durability, ReportsAnotherEntryCommittedInPlaceOfAnAcknowledgedWrite) {
    CheckerHarness harness;
    harness.elect(n3, 2, n2);
    harness.append(n1, 1);
    harness.elect(n1, 3, n2);
    harness.append(n1, 3);
    harness.truncate(n2, 1);
    harness.acknowledge(n1, 2);
    harness.replicate(n3, n2);
    harness.elect(n3, 4, n2);
    harness.replicate(n3, n2);
    harness.commit(n3, 2);
    const Violation& last = harness.safety.findings().all().back();
    EXPECT_EQ(last.signature,
              "durability: another entry was committed in place of an acknowledged write");
    EXPECT_TRUE(last.sentence.contains("2 (term 3)"));
    EXPECT_TRUE(last.sentence.contains("2 (term 4)"));
}

TEST(Durability, ReportsAnAcknowledgedWriteAtTheIndexOfAnotherCommittedEntry) {
    CheckerHarness harness;
    acknowledge_one(harness);
    harness.term(n3, 2);
    harness.append(n3, 2);
    harness.sync(n3);
    harness.acknowledge(n3, 1);
    EXPECT_EQ(harness.broken(), "durability acknowledged_before_durable ");
}

TEST(Durability, AcceptsAWriteThatIsCommittedAfterItsAcknowledgement) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n1, 1);
    harness.acknowledge(n1, 1);
    harness.sync(n1);
    harness.append(n2, 1);
    harness.sync(n2);
    harness.ack(n2, n1, 1);
    harness.commit(n1, 1);
    harness.elect(n2, 2, n3);
    harness.elect(n3, 3, n3);
    EXPECT_EQ(harness.safety.findings().count(Check::durability), 1U);  // n3 lacks it
    EXPECT_EQ(harness.safety.comparisons(Check::durability), 3U);
}

TEST(Durability, AcceptsAnEarlyAcknowledgementIfALaterLeaderHadTheWrite) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n1, 1);
    harness.append(n3, 1);
    harness.elect(n3, 2, n2);
    harness.acknowledge(n1, 1);
    EXPECT_EQ(harness.broken(), "acknowledged_before_durable ");
    EXPECT_EQ(harness.safety.comparisons(Check::durability), 1U);
}

TEST(Durability, AcceptsALeaderElectedWithAWriteThatWasAcknowledgedEarly) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n1, 1);
    harness.append(n3, 1);
    harness.acknowledge(n1, 1);
    harness.elect(n3, 2, n2);
    EXPECT_EQ(harness.broken(), "acknowledged_before_durable ");
    EXPECT_EQ(harness.safety.comparisons(Check::durability), 1U);
}

TEST(Durability, RequiresAnEarlyAcknowledgedWriteOnlyOfLeadersOfLaterTerms) {
    CheckerHarness harness;
    harness.elect(n1, 3, n2);
    harness.append(n1, 3);
    harness.acknowledge(n1, 1);
    harness.elect(n2, 2, n2);
    EXPECT_EQ(harness.safety.findings().count(Check::durability), 0U);
    harness.elect(n2, 3, n2);
    EXPECT_EQ(harness.safety.findings().count(Check::durability), 0U);
    EXPECT_EQ(harness.safety.comparisons(Check::durability), 0U);
    harness.elect(n2, 4, n2);
    EXPECT_EQ(harness.safety.findings().count(Check::durability), 1U);
    EXPECT_EQ(harness.safety.comparisons(Check::durability), 1U);
}

TEST(Durability, AcceptsLeadersThatHaveTheWrite) {
    CheckerHarness harness;
    acknowledge_one(harness);
    harness.elect(n2, 2, n3);
    harness.replicate(n2, n3);
    harness.elect(n1, 3, n3);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::durability), 2U);
}

TEST(Durability, RequiresNothingOfALeaderOfAnEarlierTerm) {
    CheckerHarness harness;
    harness.elect(n1, 2, n2);
    harness.replicate(n1, n2);
    harness.commit(n1, 1);
    harness.acknowledge(n1, 1);
    harness.elect(n3, 1, n3);
    EXPECT_EQ(harness.safety.findings().count(Check::durability), 0U);
}

TEST(Durability, ReportsAConvergedLogWithoutTheWrite) {
    CheckerHarness harness;
    acknowledge_one(harness);
    harness.commit(n2, 1);
    harness.apply(n2, 1);
    harness.safety.converged(NodeSet::of(n2, n3), harness.now, 99);
    EXPECT_EQ(harness.broken(), "durability ");
    EXPECT_TRUE(harness.reports(Check::durability, {"n3", "1 (term 1)"}));
    EXPECT_EQ(harness.first(Check::durability)->event, 99U);
    EXPECT_EQ(harness.first(Check::durability)->at, harness.now);
}

TEST(Durability, ReportsAConvergedStateWithoutTheWrite) {
    CheckerHarness harness;
    acknowledge_one(harness);
    harness.safety.converged(NodeSet::of(n2), harness.now, 99);
    EXPECT_EQ(harness.broken(), "durability ");
    EXPECT_TRUE(harness.reports(Check::durability, {"n2", "state", "1 (term 1)"}));
}

TEST(Durability, ReportsAConvergedLogWithoutAnUncommittedAcknowledgedWrite) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n1, 1);
    harness.acknowledge(n1, 1);
    harness.safety.converged(NodeSet::of(n2), harness.now, 99);
    EXPECT_EQ(harness.broken(), "durability acknowledged_before_durable ");
}

TEST(Durability, AcceptsAConvergedClusterThatHasTheWrite) {
    CheckerHarness harness;
    acknowledge_one(harness);
    harness.commit(n2, 1);
    harness.apply(n1, 1);
    harness.apply(n2, 1);
    harness.safety.converged(NodeSet::of(n1, n2), harness.now, 99);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::durability), 2U);
}

TEST(Durability, ComparesNothingIfNothingWasAcknowledged) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.safety.converged(NodeSet::of(n1, n2, n3), harness.now, 99);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::durability), 0U);
}

TEST(AcknowledgedBeforeDurable, ReportsAWriteThatOnlyOneDiskHas) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n1, 1);
    harness.sync(n1);
    harness.append(n2, 1);
    harness.begin_write(n2);
    harness.acknowledge(n1, 1);
    EXPECT_EQ(harness.broken(), "acknowledged_before_durable ");
    EXPECT_TRUE(harness.reports(Check::acknowledged_before_durable, {"n1", "1 (term 1)"}));
}

TEST(AcknowledgedBeforeDurable, DoesNotCountNonVoters) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n1, 1);
    harness.sync(n1);
    harness.append(n4, 1);
    harness.sync(n4);
    harness.acknowledge(n1, 1);
    EXPECT_EQ(harness.broken(), "acknowledged_before_durable ");
}

TEST(AcknowledgedBeforeDurable, DoesNotCountAnotherEntryAtTheSameIndex) {
    CheckerHarness harness;
    harness.elect(n1, 2, n2);
    harness.append(n1, 2);
    harness.sync(n1);
    harness.append(n3, 1);
    harness.sync(n3);
    harness.acknowledge(n1, 1);
    EXPECT_EQ(harness.broken(), "acknowledged_before_durable ");
}

TEST(AcknowledgedBeforeDurable, AcceptsAWriteThatAMajorityHasOnDisk) {
    CheckerHarness harness;
    acknowledge_one(harness);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::acknowledged_before_durable), 1U);
}

}  // namespace
}  // namespace whitewater::raft::safety_durability_test
