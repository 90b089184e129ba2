// A long run needs memory only for its log and its history.
#include <gtest/gtest.h>
#include <malloc.h>

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "kv/cluster/workload.hpp"
#include "tests/kv/cluster/allocations.hpp"
#include "tests/kv/cluster/run_cluster.hpp"

namespace whitewater::kv::steady_state_test {
namespace {

constexpr Duration hour = seconds(3'600);

std::size_t bytes_in_use() {
    const struct mallinfo2 info = mallinfo2();
    return info.uordblks + info.hblkhd;
}

// Heartbeats, timers, checkers and the fingerprint reuse the memory that was allocated at the
// start.
TEST(SteadyState, AnIdleClusterAllocatesNothing) {
    Cluster cluster(cluster_of(5));
    elect(cluster);
    run_for(cluster, seconds(600));
    const std::uint64_t steps = cluster.world().steps();
    const std::uint64_t before = allocations();
    ASSERT_GT(before, 0U) << "allocations are not counted";
    run_for(cluster, hour);
    EXPECT_GT(cluster.world().steps(), steps + 700'000);
    EXPECT_EQ(allocations(), before);
}

// Lost and duplicated messages and drifting clocks add only bounded memory: each link allocates a
// ring buffer when it first carries a kind of message.
TEST(SteadyState, NetworkFaultsNeedOnlyBoundedMemory) {
    ClusterSettings settings = cluster_of(5);
    settings.world.network.loss = Ratio::percent(2);
    settings.world.network.duplicate = Ratio::percent(2);
    settings.world.network.reorder = Ratio::percent(2);
    settings.world.clock.drift_max = Ratio::percent(1);
    Cluster cluster(settings);
    elect(cluster);
    run_for(cluster, hour);
    const std::size_t before = bytes_in_use();
    if (before == 0) GTEST_SKIP() << "this allocator keeps no statistics";
    run_for(cluster, hour * 4);
    EXPECT_LE(bytes_in_use(), before + 65'536);
}

WorkloadSettings a_put_a_second() {
    WorkloadSettings settings;
    settings.key = Key(7);
    settings.clients = {1};
    settings.mix = {{OperationKind::put, Ratio::percent(100)}};
    settings.keys = 5;
    settings.think_min = settings.think_max = seconds(1);
    settings.tag = "put";
    return settings;
}

// Each operation is stored in five logs, on five disks, in the tables of the checkers, and in the
// history. The limit is twice that, because vectors double their capacity.
TEST(SteadyState, ALoadedClusterGrowsOnlyWithItsOperations) {
    constexpr std::uint64_t max_bytes_per_operation = 6'000;
    Cluster cluster(cluster_of(5));
    elect(cluster);
    Workload workload(cluster, a_put_a_second());
    run_for(cluster, seconds(600));
    const std::size_t before = bytes_in_use();
    if (before == 0) GTEST_SKIP() << "this allocator keeps no statistics";
    const std::uint64_t issued = workload.issued();
    run_for(cluster, hour);
    const std::uint64_t operations = workload.issued() - issued;
    EXPECT_GT(operations, 3'000U);
    EXPECT_LE(bytes_in_use(), before + operations * max_bytes_per_operation);
}

WorkloadSettings load_on_one_key(std::vector<WorkloadSettings::Share> mix) {
    WorkloadSettings settings;
    settings.key = Key(7);
    settings.clients = {1, 2, 3};
    settings.mix = std::move(mix);
    settings.think_min = settings.think_max = milliseconds(5);
    return settings;
}

// Every answer carries the whole value, but the history needs it only once.
TEST(SteadyState, AnswersWithALongValueShareItsMemory) {
    constexpr std::uint64_t max_bytes_per_operation = 1'000;
    Cluster cluster(cluster_of(3));
    elect(cluster);
    perform(cluster, 1, Request::put(key_name(1), std::string(10'000, 'a')));
    Workload workload(cluster, load_on_one_key({{OperationKind::get, Ratio::percent(100)}}));
    run_for(cluster, seconds(2));
    const std::uint64_t before = allocated_bytes();
    const std::uint64_t issued = workload.issued();
    run_for(cluster, seconds(20));
    const std::uint64_t operations = workload.issued() - issued;
    EXPECT_GT(operations, 3'000U);
    EXPECT_LE(allocated_bytes(), before + operations * max_bytes_per_operation);
}

// Each append makes a longer value, and each get returns all of it.
TEST(SteadyState, VersionsOfAValueShareItsMemory) {
    constexpr std::uint64_t max_bytes_per_operation = 6'000;
    Cluster cluster(cluster_of(3));
    elect(cluster);
    const std::uint64_t before = allocated_bytes();
    Workload workload(cluster, load_on_one_key({{OperationKind::append, Ratio::percent(50)},
                                                {OperationKind::get, Ratio::percent(50)}}));
    run_for(cluster, seconds(60));
    EXPECT_GT(workload.issued(), 10'000U);
    EXPECT_LE(allocated_bytes(), before + workload.issued() * max_bytes_per_operation);
}

}  // namespace
}  // namespace whitewater::kv::steady_state_test
