// The world's faults reach a program's own files.
#include <gtest/gtest.h>

#include "tests/sim/disk/file_system/computer.hpp"

namespace whitewater::sim::own_files_test {
namespace {

using enum CrashStyle;
using Operation = DiskFails::Operation;
constexpr auto once = DiskFails::Extent::once;
constexpr NodeId n1 = node(1);

class FilesInTheWorld : public ::testing::Test, public Computer {};

TEST_F(FilesInTheWorld, AKillLeavesChangesForALaterCrashToLose) {
    take("write a 0 1 n; fsync a");
    EXPECT_EQ(after(Crash{killed}), "a=n1");
    wait(5);
    EXPECT_TRUE(results.empty());
    EXPECT_EQ(after(Crash{losing}), "a=o1");
}

TEST_F(FilesInTheWorld, AStopWaitsForTheProgramAndSyncsNothingItself) {
    inject(Crash{stopped});
    take("write a 0 1 n; fsync a; create b");
    wait(2);
    EXPECT_TRUE(world.is_shutting_down(n1));
    machine->halt();
    EXPECT_EQ(restart(), "a=n1 b=");
    EXPECT_FALSE(world.is_shutting_down(n1));
    EXPECT_EQ(after(Crash{losing}), "a=n1");
}

TEST_F(FilesInTheWorld, AHaltKeepsTheCacheAndAwaitsTheRepair) {
    take("create b");
    inject(DiskFull{});
    EXPECT_EQ(errors(), FileError::full);
    take("write b 0 1 n", FileError::full);
    machine->halt();
    EXPECT_FALSE(world.is_up(n1));
    inject(DiskMends{});
    ASSERT_TRUE(world.is_up(n1));
    take("create c");
    EXPECT_EQ(describe_files(*world.files_at_start(n1)), "a=o1 b=");
    EXPECT_EQ(world.files_at_start(node(9)), nullptr);
    EXPECT_EQ(after(Crash{losing}), "a=o1");
}

TEST_F(FilesInTheWorld, ACrashCanComeJustBeforeOrAfterARename) {
    inject(Crash{keeping, CrashAt{CrashAt::Moment::before, CrashAt::IoAction::rename}});
    take("write a 0 1 n; rename a b; create c");
    EXPECT_EQ(restart(), "a=n1");
    inject(Crash{keeping, CrashAt{CrashAt::Moment::after, CrashAt::IoAction::rename}});
    take("rename a b; create c");
    EXPECT_EQ(restart(), "b=n1");
    inject(Crash{killed, CrashAt{CrashAt::Moment::after, CrashAt::IoAction::write, 2}});
    take("rename b a; fsync a; create c; create d");
    EXPECT_EQ(restart(), "a=n1 c=");
}

TEST_F(FilesInTheWorld, ABackupHasWhatWasDurableAndOutlivesAWipe) {
    *machine->own_disk().memo = 7;
    take("create b");
    inject(DiskBackup{});
    EXPECT_EQ(after(Crash{keeping}), "a=o1 b=");
    EXPECT_EQ(after(DiskRestore{}), "a=o1");
    take("unlink a; fsync .");
    wait(2);
    EXPECT_EQ(after(Wipe{}), "nothing");
    EXPECT_FALSE(machine->own_disk().memo->has_value());
    EXPECT_EQ(after(DiskRestore{}), "a=o1");
    EXPECT_EQ(std::any_cast<int>(*machine->own_disk().memo), 7);
}

TEST_F(FilesInTheWorld, AnErrorIsAnnouncedUntilItIsUsedUpOrMended) {
    using enum FileError;
    for (const auto& [operation, step, single, lasting] :
         {std::tuple{Operation::write, "unlink a", one_write, writes},
          std::tuple{Operation::read, "read a", one_read, reads},
          std::tuple{Operation::sync, "fsync a", one_sync, syncs}}) {
        const std::uint64_t fault = inject(DiskFails{operation, once});
        EXPECT_EQ(errors(), single);
        take(step, single);
        EXPECT_EQ(errors(), none);
        EXPECT_EQ(world.fired(fault), 1U);
        inject(DiskFails{operation});
        take(step, lasting);
        EXPECT_EQ(errors(), lasting);
        inject(DiskMends{});
    }
    wait(2);
    EXPECT_EQ(harness.records(Kind::file_error).size(), 6U);
    EXPECT_EQ(after(Crash{keeping}), "a=o1");
}

TEST_F(FilesInTheWorld, ARunningSyncCanFailAndARetrySavesNothing) {
    take("write a 0 1 n; fsync a");
    inject(DiskFails{Operation::sync, once});
    wait(2);
    take("fsync a");
    wait(2);
    EXPECT_EQ(results, (std::vector{SyncResult::failed, SyncResult::durable}));
    EXPECT_EQ(after(Crash{killed}), "a=n1");
    EXPECT_EQ(after(Crash{keeping}), "a=o1");
}

TEST_F(FilesInTheWorld, ASlowSyncSavesNothingBeforeItEnds) {
    inject(DiskSlow{{milliseconds(10), milliseconds(10)}});
    for (const int ms : {11, 12}) {
        take("write a 0 1 n; fsync a");
        wait(ms);
        EXPECT_EQ(after(Crash{losing}), ms == 11 ? "a=o1" : "a=n1");
    }
}

TEST_F(FilesInTheWorld, TimestampsFollowItsTime) {
    take("create b; write a 0 1 m; fsync a");
    wait(2);
    inject(DiskBackup{});
    take("write a 0 1 n; fsync a");
    wait(2);
    EXPECT_EQ(after(Crash{losing}), "a=n1 b=");
    EXPECT_EQ(after(DiskRestore{}), "a=m1");
}

TEST_F(FilesInTheWorld, ALossNamesItsCall) {
    take("rename a b");
    inject(Crash{losing});
    const std::vector<Record> losses = harness.records(Kind::file_lost);
    ASSERT_EQ(losses.size(), 1U);
    EXPECT_EQ(losses[0].a, harness.records(Kind::file_call).back().seq);
    EXPECT_EQ(losses[0].label, static_cast<std::uint8_t>(FileChange::Kind::rename));
    EXPECT_EQ(harness.text_of(losses[0].seq), "a -> b");
    EXPECT_EQ(world.first_posix_loss(), 0U);
}

TEST(PosixNames, AreLostInTheWorldOnlyOnRequest) {
    WorldSettings settings = steady();
    EXPECT_EQ(Computer(settings).after(Crash{losing}), "a=o1");
    settings.disk.is_posix = true;
    Computer computer(settings);
    EXPECT_EQ(computer.after(Crash{losing}), "nothing");
    EXPECT_EQ(computer.world.first_posix_loss(),
              computer.harness.records(Kind::file_lost).at(0).seq);
}

}  // namespace
}  // namespace whitewater::sim::own_files_test
