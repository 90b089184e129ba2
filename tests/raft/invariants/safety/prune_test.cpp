// Tests that the checks still work for later entries after earlier ones were forgotten.
#include <gtest/gtest.h>

#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::prune_test {
namespace {

// n1 leads. n1 and n2 have committed and applied ten entries, and the first five are forgotten.
CheckerHarness pruned() {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    for (int i = 0; i < 10; ++i) harness.replicate(n1, n2);
    for (NodeId n : {n1, n2}) {
        harness.commit(n, 10);
        for (std::uint64_t i = 1; i <= 10; ++i) harness.apply(n, i);
    }
    harness.acknowledge(n1, 10);
    harness.safety.prune({6});
    return harness;
}

TEST(Prune, KeepsAcceptingACorrectCluster) {
    CheckerHarness harness = pruned();
    harness.replicate(n1, n2);
    harness.commit(n1, 11);
    harness.apply(n1, 11);
    harness.acknowledge(n1, 3);  // late, for a forgotten entry
    harness.elect(n2, 2, n3);
    harness.replicate(n2, n3);  // the whole log
    harness.commit(n2, 12);
    harness.commit(n3, 5);
    harness.commit(n3, 12);
    for (std::uint64_t i = 1; i <= 12; ++i) harness.apply(n3, i);
    EXPECT_EQ(harness.broken(), "");
}

// The first server that has the entry has nothing before it, so the term before it is unknown.
TEST(Prune, DoesNotCompareAnUnknownTermBeforeAnEntry) {
    CheckerHarness harness = pruned();
    harness.safety.prune({11});
    Observation o;
    o.node = n3;
    o.term = {1};
    o.entry = {{1}, {11}};
    o.hash = 77;
    for (const ObservationKind kind : {ObservationKind::recovered, ObservationKind::appended}) {
        o.kind = kind;
        harness.observe(o);
    }
    o.node = n1;
    harness.observe(o);
    EXPECT_EQ(harness.broken(), "");
    o.node = n2;
    o.hash = 78;
    harness.observe(o);
    EXPECT_EQ(harness.broken(), "log_matching ");
}

TEST(Prune, AcceptsARecoveredLogThatStartsAfterASnapshot) {
    CheckerHarness harness = pruned();
    harness.crash(n2);
    Observation o;
    o.kind = ObservationKind::recovered;
    o.node = n2;
    o.term = {1};
    o.peer = n1;
    o.entry = harness.disk(n2).log.back();
    o.hash = harness.disk(n2).hash.back();
    harness.observe(o);
    harness.memory(n2) = harness.disk(n2);
    for (std::size_t i = 5; i < 10; ++i) {
        o.kind = ObservationKind::appended;
        o.entry = harness.disk(n2).log[i];
        o.hash = harness.disk(n2).hash[i];
        harness.observe(o);
    }
    harness.commit(n2, 10);
    for (std::uint64_t i = 6; i <= 10; ++i) harness.apply(n2, i);
    // The entry at index 3 is forgotten, so any acknowledgement there is accepted.
    harness.safety.acknowledged({{9}, {3}}, n1, harness.now, 0);
    EXPECT_EQ(harness.broken(), "");
    o.entry.index = {12};
    harness.observe(o);
    EXPECT_EQ(harness.broken(), "contiguous_log ");
}

// Whether these entries conflict with the leader's is no longer known.
TEST(Prune, AcceptsTheRemovalOfForgottenEntries) {
    CheckerHarness harness;
    harness.append(n4, 9);
    harness.append(n4, 9);
    harness.elect(n1, 1, n2);
    for (int i = 0; i < 10; ++i) harness.replicate(n1, n2);
    harness.commit(n1, 10);
    harness.safety.prune({6});
    for (NodeId n : {n3, n4}) harness.term(n, 1);
    harness.truncate(n4, 1);
    for (int i = 0; i < 5; ++i) harness.append(n3, 9);
    harness.truncate(n3, 5);
    harness.truncate(n3, 2);
    EXPECT_EQ(harness.broken(), "");
    EXPECT_EQ(harness.safety.comparisons(Check::removes_only_conflicts), 0U);
}

TEST(Prune, StillReportsDifferentContentsOfLaterEntries) {
    CheckerHarness harness = pruned();
    harness.crash(n2);
    harness.disk(n2).hash[5] ^= 1;
    harness.recover(n2);
    EXPECT_EQ(harness.broken(), "log_matching ");
    EXPECT_EQ(harness.safety.findings().count(Check::log_matching), 1U);
}

TEST(Prune, StillReportsALeaderWithoutLaterCommittedEntries) {
    CheckerHarness harness = pruned();
    harness.elect(n3, 2, n2);
    EXPECT_EQ(harness.broken(), "leader_completeness durability ");
}

TEST(Prune, StillReportsDifferentStatesAtLaterIndexes) {
    CheckerHarness harness = pruned();
    harness.crash(n2);
    harness.recover(n2);
    harness.commit(n2, 10);
    for (std::uint64_t i = 1; i <= 5; ++i) harness.apply(n2, i, 'x');  // forgotten
    EXPECT_EQ(harness.broken(), "");
    harness.apply(n2, 6, 'x');
    EXPECT_EQ(harness.broken(), "state_machine_safety ");
}

// n3 is down while n1 and n2 apply `count` entries and take a snapshot. Then it applies the first
// entry wrongly. Returns the broken checks.
std::string broken_after_a_lag_of(std::uint64_t count) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    for (std::uint64_t i = 1; i < count; ++i) harness.append(n1, 1);
    harness.replicate(n1, n2);
    for (NodeId n : {n1, n2}) {
        harness.commit(n, count);
        for (std::uint64_t i = 1; i <= count; ++i) harness.apply(n, i, i);
        Observation snapshot;
        snapshot.kind = ObservationKind::snapshot_taken;
        snapshot.node = n;
        snapshot.entry = {{1}, {count}};
        snapshot.hash = count;
        harness.observe(snapshot);
    }
    harness.replicate(n1, n3);
    harness.commit(n3, 1);
    harness.apply(n3, 1, 'x');
    return harness.broken();
}

TEST(Prune, WaitsForAMemberThatIsDownButNotForever) {
    EXPECT_EQ(broken_after_a_lag_of(16'000), "state_machine_safety ");
    EXPECT_EQ(broken_after_a_lag_of(17'000), "");
}

TEST(Prune, ForgetsOnlyCommittedEntries) {
    CheckerHarness harness;
    harness.elect(n1, 1, n2);
    harness.append(n1, 1, 'x');
    harness.safety.prune({100});
    harness.append(n2, 1, 'y');
    EXPECT_EQ(harness.broken(), "log_matching ");
}

TEST(Prune, IgnoresAnIndexThatIsAlreadyForgotten) {
    CheckerHarness harness = pruned();
    harness.safety.prune({2});
    harness.crash(n2);
    harness.disk(n2).hash[2] ^= 1;
    harness.recover(n2);
    EXPECT_EQ(harness.broken(), "");
}

}  // namespace
}  // namespace whitewater::raft::prune_test
