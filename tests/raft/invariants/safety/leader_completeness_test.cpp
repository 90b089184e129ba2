// Tests Leader Completeness at elections and at commits.
#include <gtest/gtest.h>

#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::leader_completeness_test {
namespace {

TEST(LeaderCompleteness, ReportsALeaderWithoutACommittedEntry) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.replicate(n1, n2);
    harness.commit(n1, 2);
    harness.append(n3, 1);
    harness.elect(n3, 2, n2);
    EXPECT_EQ(harness.broken(), "leader_completeness ");
    EXPECT_TRUE(harness.reports(Check::leader_completeness, {"n3", "2 (term 1)", "1 (term 1)"}));
}

TEST(LeaderCompleteness, ReportsALeaderWithAnotherEntryAtTheCommittedIndex) {
    CheckerHarness harness;
    harness.append(n3, 1);
    harness.elect(n1, 2, n2);
    harness.replicate(n1, n2);
    harness.commit(n1, 1);
    harness.elect(n3, 3, n2);
    EXPECT_EQ(harness.broken(), "leader_completeness ");
}

TEST(LeaderCompleteness, ReportsACommittedEntryThatALaterLeaderLacks) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.elect(n3, 2, n2);
    harness.commit(n1, 1);
    EXPECT_EQ(harness.broken(), "leader_completeness ");
    EXPECT_TRUE(harness.reports(Check::leader_completeness, {"n1", "1 (term 1)", "n3"}));
    EXPECT_EQ(harness.first(Check::leader_completeness)->involved, (std::vector<NodeId>{n1, n3}));
}

// The later leader must have had the entry when it was elected. Getting it afterwards is too late.
TEST(LeaderCompleteness, ChecksTheLogThatALaterLeaderHadAtItsElection) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.append(n1, 1);
    harness.sync(n1);
    harness.append(n3, 1);
    harness.elect(n3, 2, n2);
    harness.append(n3, 1);
    harness.append(n2, 1);
    harness.commit(n1, 1);
    EXPECT_EQ(harness.broken(), "");
    harness.commit(n1, 2);
    EXPECT_EQ(harness.broken(), "leader_completeness quorum_recount ");
}

TEST(LeaderCompleteness, AcceptsALeaderThatHasAllCommittedEntries) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.commit(n1, 1);
    harness.append(n1, 1);  // not committed, so later leaders needn't have it
    harness.elect(n2, 2, n3);
    harness.replicate(n2, n3);
    harness.commit(n2, 2);
    harness.elect(n3, 3, n2);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::leader_completeness), 2U);
}

TEST(LeaderCompleteness, AcceptsACommitAfterTheElectionOfALaterLeaderThatHasTheEntry) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.elect(n2, 2, n3);
    harness.commit(n1, 1);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::leader_completeness), 1U);
}

TEST(LeaderCompleteness, RequiresEntriesCommittedInEarlierTermsOfALeaderThatWinsLate) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.commit(n1, 1);
    harness.elect(n1, 3, n2);
    harness.replicate(n1, n2);
    harness.commit(n1, 2);
    harness.append(n3, 1);
    harness.elect(n3, 2, n3);
    EXPECT_EQ(harness.safety.findings().count(Check::leader_completeness), 0U);
    harness.truncate(n2, 1);
    harness.memory(n2).term = {2};
    harness.role(n2, Role::leader);
    EXPECT_EQ(harness.safety.findings().count(Check::leader_completeness), 1U);
}

}  // namespace
}  // namespace whitewater::raft::leader_completeness_test
