// Tests that a snapshot must stand for a committed prefix of the log, and for the state after it.
#include <gtest/gtest.h>

#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::snapshots_test {
namespace {

// A cluster in which n1 has committed two entries of term 1.
struct TwoCommitted : CheckerHarness {
    TwoCommitted() {
        elect(n1, 1, n2);
        replicate(n1, n2);
        replicate(n1, n2);
        commit(n1, 2);
    }
    void snapshot(EntryId last, std::uint64_t state) {
        Observation said;
        said.kind = ObservationKind::snapshot_taken;
        said.node = n2;
        said.entry = last;
        said.hash = state;
        observe(said);
    }
};

TEST(SnapshotCheck, ReportsALastEntryThatWasNotCommitted) {
    for (const EntryId last : {EntryId{{2}, {2}}, EntryId{{1}, {3}}}) {
        TwoCommitted cluster;
        cluster.snapshot(last, 7);
        EXPECT_EQ(cluster.broken(), "state_machine_safety ");
    }
}

TEST(SnapshotCheck, AcceptsAnyLastEntryIfCommitsAreUnknown) {
    TwoCommitted cluster;
    Observation said;
    said.kind = ObservationKind::unreported;
    said.node = n1;
    said.detail = static_cast<std::uint8_t>(Evidence::commits);
    cluster.observe(said);
    cluster.snapshot({{1}, {3}}, 7);
    EXPECT_EQ(cluster.broken(), "");
}

TEST(SnapshotCheck, ReportsAStateThatDiffersFromTheAppliedOne) {
    TwoCommitted cluster;
    cluster.apply(n1, 1, 7);
    cluster.snapshot({{1}, {1}}, 7);
    EXPECT_EQ(cluster.broken(), "");
    cluster.snapshot({{1}, {1}}, 8);
    EXPECT_EQ(cluster.broken(), "state_machine_safety ");
}

// The table of states has no slot for the entry at first, and then an empty one.
TEST(SnapshotCheck, AcceptsAnyStateIfNobodyReportedOneAtThatIndex) {
    TwoCommitted cluster;
    cluster.snapshot({{1}, {2}}, 7);
    EXPECT_EQ(cluster.broken(), "");
    cluster.apply(n1, 2, 7);  // skips an entry
    const std::uint64_t before = cluster.safety.findings().count(Check::state_machine_safety);
    cluster.snapshot({{1}, {1}}, 8);
    EXPECT_EQ(cluster.safety.findings().count(Check::state_machine_safety), before);
}

}  // namespace
}  // namespace whitewater::raft::snapshots_test
