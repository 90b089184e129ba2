// Tests the checks of logs, each with a violation and with correct behavior close to it.
#include <gtest/gtest.h>

#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::logs_test {
namespace {

TEST(LeaderAppendOnly, ReportsALeaderThatTruncatesItsLog) {
    CheckerHarness harness;
    harness.elect(n1, 2, n2);
    harness.append(n1, 2);
    harness.append(n1, 2);
    harness.truncate(n1, 2);
    EXPECT_EQ(harness.broken(), "leader_append_only ");
    EXPECT_TRUE(harness.reports(Check::leader_append_only, {"n1", "2 (term 2)"}));
}

// It didn't lead the term that it has entered.
TEST(LeaderAppendOnly, NamesTheTermThatALeaderLedBeforeItStepsDown) {
    CheckerHarness harness;
    harness.elect(n1, 2, n2);
    harness.append(n1, 2);
    harness.append(n1, 2);
    harness.term(n1, 4);
    harness.truncate(n1, 2);
    EXPECT_TRUE(harness.reports(Check::leader_append_only, {"n1", "2 (term 2)"}));
}

TEST(LeaderAppendOnly, ReportsALeaderThatOverwritesAnEntry) {
    CheckerHarness harness;
    harness.elect(n1, 2, n2);
    harness.append(n1, 2);
    harness.append(n1, 2);
    harness.memory(n1).log.resize(1);  // without reporting it
    harness.memory(n1).hash.resize(1);
    harness.append(n1, 2);
    EXPECT_EQ(harness.broken(), "leader_append_only ");
}

TEST(LeaderAppendOnly, AcceptsALeaderThatAppendsAndAFollowerThatTruncates) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n1, 1);
    harness.elect(n3, 2, n2);
    harness.append(n3, 2);
    harness.term(n1, 2);
    harness.role(n1, Role::follower);
    harness.truncate(n1, 1);
    harness.append(n1, 2);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::leader_append_only), 2U);
}

TEST(LeaderAppendOnly, AcceptsALeaderThatTruncatesAfterTheEndOfItsLog) {
    CheckerHarness harness;
    harness.elect(n1, 2, n2);
    harness.append(n1, 2);
    harness.memory(n1).log.resize(1);
    harness.truncate(n1, 2);
    EXPECT_EQ(harness.broken(), "");
}

TEST(LogMatching, ReportsTheSameEntryWithDifferentContents) {
    CheckerHarness harness;
    harness.append(n1, 1, 'x');
    harness.append(n2, 1, 'y');
    EXPECT_EQ(harness.broken(), "log_matching ");
    EXPECT_TRUE(harness.reports(Check::log_matching, {"n1", "n2", "1 (term 1)"}));
    EXPECT_EQ(harness.first(Check::log_matching)->involved, (std::vector<NodeId>{n2, n1}));
}

TEST(LogMatching, ReportsTheSameEntryAfterDifferentTerms) {
    CheckerHarness harness;
    harness.append(n1, 1);
    harness.append(n1, 3);
    harness.append(n2, 2);
    harness.append(n2, 3);
    EXPECT_EQ(harness.broken(), "log_matching ");
    EXPECT_TRUE(harness.reports(Check::log_matching, {"n1", "n2", "2 (term 3)"}));
}

TEST(LogMatching, ReportsDifferentContentsOfOneEntryAtOneServer) {
    CheckerHarness harness;
    harness.append(n1, 1, 'x');
    harness.truncate(n1, 1);
    harness.append(n1, 1, 'y');
    EXPECT_TRUE(harness.reports(Check::log_matching, {"n1", "1 (term 1)"}));
}

// Another implementation may hash only the entry. Then the term before it shows the difference.
TEST(LogMatching, ReportsDifferentTermsBeforeAnEntryEvenIfTheHashesAreEqual) {
    CheckerHarness harness;
    harness.append(n1, 1);
    harness.append(n1, 3);
    harness.append(n2, 2);
    Observation same;
    same.kind = ObservationKind::appended;
    same.node = n2;
    same.entry = {{3}, {2}};
    same.hash = harness.memory(n1).hash[1];
    harness.observe(same);
    EXPECT_EQ(harness.broken(), "log_matching ");
}

TEST(LogMatching, ComparesOnlyEntriesWithTheSameIndexAndTerm) {
    CheckerHarness harness(5);
    harness.append(n1, 1, 'x');
    harness.append(n2, 2, 'y');
    harness.append(n3, 3, 'z');
    harness.append(n4, 2, 'y');
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::log_matching), 1U);
    harness.append(n5, 2, 'x');
    EXPECT_EQ(harness.broken(), "log_matching ");
    EXPECT_EQ(harness.first(Check::log_matching)->involved, (std::vector<NodeId>{n5, n2}));
}

TEST(LogMatching, ReportsDifferentContentsAtACommit) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.memory(n1).hash[0] ^= 1;
    harness.commit(n1, 1);
    EXPECT_EQ(harness.broken(), "log_matching ");
}

TEST(LogMatching, ReportsDifferentContentsAfterARestart) {
    CheckerHarness harness;
    harness.append(n1, 1);
    harness.sync(n1);
    harness.crash(n1);
    harness.disk(n1).hash[0] ^= 1;
    harness.recover(n1);
    EXPECT_EQ(harness.broken(), "log_matching ");
    EXPECT_EQ(harness.safety.findings().count(Check::log_matching),
              2U);  // for the last entry and for each
}

TEST(LogMatching, ReportsARecoveredLogWithAnotherHash) {
    CheckerHarness harness;
    harness.append(n1, 1);
    harness.sync(n1);
    harness.crash(n1);
    Observation o;
    o.kind = ObservationKind::recovered;
    o.node = n1;
    o.entry = {{1}, {1}};
    o.hash = 77;
    harness.observe(o);
    EXPECT_EQ(harness.broken(), "log_matching ");
}

TEST(LogMatching, AcceptsDifferentEntriesOfDifferentTerms) {
    CheckerHarness harness;
    harness.append(n1, 1, 'x');
    harness.append(n2, 2, 'y');
    harness.append(n3, 1, 'x');
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::log_matching), 1U);
}

TEST(ContiguousLog, ReportsAHole) {
    CheckerHarness harness;
    harness.append(n1, 1);
    harness.memory(n1).log.resize(3);
    harness.memory(n1).hash.resize(3);
    harness.append(n1, 1);
    EXPECT_EQ(harness.broken(), "contiguous_log ");
    EXPECT_TRUE(harness.reports(Check::contiguous_log, {"n1", "4 (term 1)", "1 (term 1)"}));
}

TEST(ContiguousLog, ReportsALogThatDoesNotStartAtIndexOne) {
    CheckerHarness harness;
    harness.memory(n1).log.resize(1);
    harness.memory(n1).hash.resize(1);
    harness.append(n1, 1);
    EXPECT_EQ(harness.broken(), "contiguous_log ");
}

TEST(ContiguousLog, ReportsAHoleInARecoveredLog) {
    CheckerHarness harness;
    harness.append(n1, 1);
    harness.append(n1, 1);
    harness.append(n1, 1);
    harness.crash(n1);
    Observation o;
    o.kind = ObservationKind::recovered;
    o.node = n1;
    o.entry = {{5}, {3}};
    harness.observe(o);
    o.kind = ObservationKind::appended;
    for (std::uint64_t index : {1U, 3U, 2U}) {
        o.entry.index = {index};
        o.hash = index;
        harness.observe(o);
    }
    EXPECT_EQ(harness.broken(), "contiguous_log ");
    EXPECT_EQ(harness.safety.findings().count(Check::contiguous_log), 1U);  // 2 follows 1
}

TEST(ContiguousLog, AcceptsAFollowerThatOverwritesAnEntry) {
    CheckerHarness harness;
    harness.append(n1, 1);
    harness.append(n1, 1);
    harness.memory(n1).log.resize(1);
    harness.memory(n1).hash.resize(1);
    harness.append(n1, 2);
    harness.append(n1, 2);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::contiguous_log), 4U);
}

// A delayed AppendEntries must not remove the entries that came after it.
TEST(RemovesOnlyConflicts, ReportsTheRemovalOfAnEntryThatTheLeaderHas) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.replicate(n1, n2);
    harness.truncate(n2, 2);
    EXPECT_EQ(harness.broken(), "removes_only_conflicts ");
    EXPECT_TRUE(harness.reports(Check::removes_only_conflicts, {"n2", "2 (term 1)", "n1"}));
}

TEST(RemovesOnlyConflicts, AcceptsTheRemovalOfAnEntryThatTheLeaderLacks) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.append(n1, 1);
    harness.elect(n2, 2, n3);
    harness.append(n2, 2);
    harness.term(n1, 2);
    harness.role(n1, Role::follower);
    harness.truncate(n1, 2);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::removes_only_conflicts), 1U);
}

TEST(RemovesOnlyConflicts, DoesNotCompareWithALeaderThatCrashed) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.crash(n1);
    harness.truncate(n2, 1);
    EXPECT_EQ(harness.safety.comparisons(Check::removes_only_conflicts), 0U);
}

TEST(RemovesOnlyConflicts, DoesNotCompareIndexZero) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.observe({.kind = ObservationKind::truncated, .node = n2});
    EXPECT_EQ(harness.safety.comparisons(Check::removes_only_conflicts), 0U);
}

TEST(KeepsCommitted, ReportsTheRemovalOfACommittedEntry) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.commit(n1, 1);
    harness.commit(n2, 1);
    harness.append(n2, 1);
    harness.term(n2, 2);
    harness.truncate(n2, 1);
    EXPECT_EQ(harness.broken(), "keeps_committed ");
    EXPECT_TRUE(harness.reports(Check::keeps_committed, {"n2", "1 (term 1)"}));
}

TEST(KeepsCommitted, AcceptsTheRemovalOfEntriesAfterTheCommitIndex) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.replicate(n1, n2);
    harness.commit(n1, 1);
    harness.commit(n2, 1);
    harness.append(n2, 1);
    harness.term(n2, 2);
    harness.truncate(n2, 2);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::keeps_committed), 1U);
}

}  // namespace
}  // namespace whitewater::raft::logs_test
