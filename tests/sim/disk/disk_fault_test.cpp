// Faults of disks do what they say, and halted machines come back at the right time.
#include <gtest/gtest.h>

#include <bit>

#include "tests/sim/world/world_harness.hpp"

namespace whitewater::sim::disk_fault_test {
namespace {

using namespace std::string_literals;
using Operation = DiskFails::Operation;

constexpr NodeId n1 = node(1);

// Only the bytes 2 and 3 of file 0 can rot.
WorldSettings with_rot() {
    WorldSettings settings = steady();
    settings.rot_targets[DiskRots::Area::log].offsets = [](ByteView file, std::uint64_t) {
        return std::vector<Range<std::uint64_t>>(file.size() < 4 ? 0 : 1, {2, 3});
    };
    return settings;
}

class DiskFaults : public ::testing::Test {
  protected:
    DiskFaults() {
        harness.add(n1, {.synced = [this](Machine&, std::uint8_t, Ticket, SyncResult result) {
                        results.push_back(result);
                    }});
    }

    std::uint64_t inject(const MachineFault& fault, std::optional<Duration> lasting = {}) {
        return world.inject(OnMachines{NodeSet::of(n1), fault}, lasting);
    }
    void save(std::uint64_t offset, std::string_view text) {
        Machine& machine = harness.machine(n1);
        if (machine.write(0, offset, as_bytes(text)) == WriteResult::failed) return machine.halt();
        machine.sync(0, 1);
    }
    void wait(std::int64_t ms) { harness.run_for(milliseconds(ms)); }
    std::string durable() const { return std::string(as_text(world.durable(n1, 0))); }

    WorldHarness harness{with_rot()};
    World& world = harness.world();
    std::vector<SyncResult> results;
};

TEST_F(DiskFaults, ALaterSyncDoesNotBringBackThePagesOfAFailedOne) {
    save(0, "aa");
    wait(5);
    const std::uint64_t fault = inject(DiskFails{Operation::sync, DiskFails::Extent::once});
    EXPECT_EQ(world.fired(fault), 0U);
    save(1, "bb");
    save(3, "c");
    wait(5);
    EXPECT_EQ(results, (std::vector{SyncResult::durable, SyncResult::failed, SyncResult::durable}));
    EXPECT_EQ(durable(), "aa\0c"s);
    EXPECT_EQ(world.fired(fault), 1U);
    EXPECT_EQ(harness.records(Kind::fault_off).size(), 1U);
    EXPECT_EQ(harness.records(Kind::sync_failed).size(), 1U);
}

TEST_F(DiskFaults, DelaysAddUpAndEndOneByOne) {
    inject(DiskSlow{milliseconds(10)}, milliseconds(50));
    inject(DiskSlow{milliseconds(20)}, milliseconds(150));
    for (const int took : {32, 22, 2}) {
        const Time began = world.now();
        save(0, "a");
        wait(100);
        EXPECT_EQ(harness.records(Kind::sync_done).back().time - began, milliseconds(took));
    }
}

TEST_F(DiskFaults, AHaltedMachineRestartsWhenTheLastErrorEnds) {
    inject(DiskFails{Operation::write}, milliseconds(10));
    inject(DiskFull{}, milliseconds(20));
    inject(DiskSlow{milliseconds(1)});
    save(0, "a");
    wait(19);
    EXPECT_FALSE(world.is_up(n1));
    wait(1);
    EXPECT_TRUE(world.is_up(n1));
    EXPECT_EQ(harness.text_of(harness.records(Kind::crash).at(0).cause), "disk n1 fails write");
}

TEST_F(DiskFaults, ARestartRepairsNoDiskAndARepairUndoesNoCrash) {
    const std::uint64_t fault = inject(DiskFull{});
    save(0, "a");
    inject(Restart{});
    save(0, "a");
    EXPECT_EQ(world.fired(fault), 2U);
    inject(Restart{});
    inject(Crash{});
    inject(DiskMends{});
    EXPECT_FALSE(world.is_up(n1));
}

TEST_F(DiskFaults, RotFlipsOneBitWhereTheProgramAllowsIt) {
    EXPECT_EQ(world.fired(inject(DiskRots{})), 0U);
    EXPECT_TRUE(world.lost_disks().all().is_empty());
    EXPECT_TRUE(harness.records(Kind::fault_on).empty());
    for (int round = 0; round < 20; ++round) {
        save(0, std::string(8, '\0'));
        wait(5);
        inject(DiskRots{});
        const std::uint64_t bits = load_le64(world.durable(n1, 0).data());
        EXPECT_EQ(std::popcount(bits), 1);
        EXPECT_EQ(bits & 0xFFFF'0000U, bits);
    }
    EXPECT_EQ(world.lost_disks().rotten, NodeSet::of(n1));
}

TEST_F(DiskFaults, AWipedMachineIsEmptyAndOutlastsItsCrash) {
    save(0, "a");
    wait(5);
    inject(Crash{}, milliseconds(10));
    inject(Wipe{}, milliseconds(10));
    wait(20);
    EXPECT_FALSE(world.is_up(n1));
    EXPECT_EQ(durable(), "");
    inject(Restart{});
    EXPECT_EQ(world.forgetful_starts().size(), 1U);
}

TEST_F(DiskFaults, ARepairDoesNotStartAWipedMachine) {
    inject(DiskFull{}, milliseconds(10));
    save(0, "a");
    inject(Wipe{});
    wait(20);
    EXPECT_FALSE(world.is_up(n1));
}

}  // namespace
}  // namespace whitewater::sim::disk_fault_test
