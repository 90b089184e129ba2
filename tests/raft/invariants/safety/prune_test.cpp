// Tests when the checks forget the entries that snapshots cover.
#include <gtest/gtest.h>

#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::prune_test {
namespace {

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

}  // namespace
}  // namespace whitewater::raft::prune_test
