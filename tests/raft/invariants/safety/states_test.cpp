// Tests the four checks of State Machine Safety, and apply_within_commit.
#include <gtest/gtest.h>

#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::states_test {
namespace {

// n1 and n2 have two entries, which n1 has committed.
void commit_two(CheckerHarness& harness) {
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.replicate(n1, n2);
    harness.commit(n1, 2);
}

TEST(StateMachineSafety, ReportsAFollowerThatCommitsADifferentEntry) {
    CheckerHarness harness;
    commit_two(harness);
    harness.append(n3, 1);
    harness.append(n3, 2);
    harness.commit(n3, 2);
    EXPECT_EQ(harness.broken(), "state_machine_safety ");
    EXPECT_TRUE(harness.reports(Check::state_machine_safety, {"n3", "2 (term 2)", "2 (term 1)"}));
}

TEST(StateMachineSafety, ReportsALeaderThatCommitsAfterADifferentEntry) {
    CheckerHarness harness;
    commit_two(harness);
    harness.append(n3, 1);
    harness.elect(n3, 2, n2);
    harness.truncate(n2, 2);
    harness.append(n3, 2);
    harness.append(n2, 2);
    harness.replicate(n3, n2);
    harness.commit(n3, 3);
    EXPECT_EQ(harness.broken(), "leader_completeness state_machine_safety ");
    EXPECT_TRUE(harness.reports(Check::state_machine_safety, {"n3", "2 (term 2)", "2 (term 1)"}));
    harness.apply(n3, 1);
    harness.apply(n3, 2);  // the first commit still counts
    EXPECT_EQ(harness.safety.findings().count(Check::state_machine_safety), 2U);
}

TEST(StateMachineSafety, ReportsADifferentEntryThatIsApplied) {
    CheckerHarness harness;
    commit_two(harness);
    harness.append(n3, 1);
    harness.append(n3, 2);
    harness.apply(n3, 1);
    harness.apply(n3, 2);
    EXPECT_EQ(harness.broken(), "state_machine_safety apply_within_commit ");
    EXPECT_TRUE(harness.reports(Check::state_machine_safety, {"n3", "2 (term 2)", "2 (term 1)"}));
}

TEST(StateMachineSafety, ReportsAnUncommittedEntryThatIsApplied) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n1, 1);
    harness.sync(n1);
    harness.apply(n1, 1);
    EXPECT_EQ(harness.broken(), "state_machine_safety apply_within_commit ");
    EXPECT_TRUE(harness.reports(Check::state_machine_safety, {"n1", "1 (term 1)"}));
}

TEST(StateMachineSafety, ReportsASkippedIndex) {
    CheckerHarness harness;
    commit_two(harness);
    harness.apply(n1, 2);
    EXPECT_EQ(harness.broken(), "state_machine_safety ");
    EXPECT_TRUE(harness.reports(Check::state_machine_safety, {"n1"}));
}

TEST(StateMachineSafety, ReportsAnIndexThatIsAppliedAgain) {
    CheckerHarness harness;
    commit_two(harness);
    harness.apply(n1, 1);
    harness.apply(n1, 1);
    EXPECT_EQ(harness.broken(), "state_machine_safety ");
    EXPECT_TRUE(harness.reports(Check::state_machine_safety, {"n1"}));
}

TEST(StateMachineSafety, ReportsDifferentStatesOfTwoServers) {
    CheckerHarness harness;
    commit_two(harness);
    harness.commit(n2, 2);
    harness.apply(n1, 1, 'x');
    harness.apply(n2, 1, 'y');
    EXPECT_EQ(harness.broken(), "state_machine_safety ");
    EXPECT_TRUE(harness.reports(Check::state_machine_safety, {"n2", "1 (term 1)", "n1"}));
    EXPECT_EQ(harness.first(Check::state_machine_safety)->involved, (std::vector<NodeId>{n2, n1}));
}

TEST(StateMachineSafety, ReportsADifferentStateAfterARestart) {
    CheckerHarness harness;
    commit_two(harness);
    harness.commit(n2, 2);
    harness.apply(n2, 1, 'x');
    harness.crash(n2);
    harness.recover(n2);
    harness.commit(n2, 2);
    harness.apply(n2, 1, 'y');
    EXPECT_TRUE(harness.reports(Check::state_machine_safety, {"n2", "1 (term 1)"}));
}

TEST(StateMachineSafety, AcceptsServersThatApplyTheSameEntries) {
    CheckerHarness harness;
    commit_two(harness);
    harness.commit(n2, 2);
    for (NodeId n : {n1, n2}) {
        harness.apply(n, 1);
        harness.apply(n, 2);
    }
    harness.crash(n2);
    harness.recover(n2);
    harness.commit(n2, 1);
    harness.apply(n2, 1);
    EXPECT_EQ(harness.broken(), "");
    // 2 commits after the first one, 5 orders, 5 entries, and 3 states.
    EXPECT_EQ(harness.safety.comparisons(Check::state_machine_safety), 15U);
}

TEST(ApplyWithinCommit, ReportsAServerThatAppliesBeyondItsCommitIndex) {
    CheckerHarness harness;
    commit_two(harness);
    harness.commit(n2, 1);
    harness.apply(n2, 1);
    harness.apply(n2, 2);
    EXPECT_EQ(harness.broken(), "apply_within_commit ");
    EXPECT_TRUE(harness.reports(Check::apply_within_commit, {"n2"}));
    EXPECT_EQ(harness.safety.comparisons(Check::apply_within_commit), 2U);
}

}  // namespace
}  // namespace whitewater::raft::states_test
