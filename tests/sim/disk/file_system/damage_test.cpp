// Tests which bytes of a program's own files are damaged, and when, and faults of single files.
#include <gtest/gtest.h>

#include <map>

#include "tests/sim/disk/file_system/computer.hpp"

namespace whitewater::sim::file_damage_test {
namespace {

using Area = DiskRots::Area;

WorldSettings checking(Area area, std::uint64_t seed = 1) {
    WorldSettings settings = steady();
    settings.seed = seed;
    settings.checked_files[area] = {"*x*"};
    return settings;
}

// Each step ends before the next, unless " & " joins the two. `kill` and `crash` restart at once.
void play(Computer& computer, const std::string& steps) {
    for (const std::string& group : split_at(steps, "; ")) {
        if (group == "kill" || group == "crash") {
            computer.after(Crash{group == "kill" ? CrashStyle::killed : CrashStyle::keeping});
            continue;
        }
        for (const std::string& step : split_at(group, " & "))
            computer.take(step.substr(step.starts_with('!') ? 1 : 0),
                          step.starts_with('!') ? FileError::one_sync : FileError::none);
        computer.wait(2);
    }
}

// Returns all bytes that rot with some seed, as in "x:01 x2:0".
std::string rotting(Area area, const std::string& steps) {
    std::map<std::string, std::set<std::uint64_t>> offsets;
    for (std::uint64_t seed = 1; seed <= 80; ++seed) {
        Computer computer(checking(area, seed));
        play(computer, steps);
        computer.inject(Crash{CrashStyle::killed});
        computer.inject(DiskRots{area});
        for (const Record& flip : computer.harness.records(Kind::file_damaged))
            offsets[split_at(computer.world.file_damage().at(0).words, "'").at(1)].insert(flip.a);
    }
    std::string text;
    for (const auto& [path, bytes] : offsets) {
        text += (text.empty() ? "" : " ") + path + ":";
        for (const std::uint64_t offset : bytes) text += std::to_string(offset);
    }
    return text;
}

const std::string one_record = "create x; write x 0 2 a; fsync x; ";
const std::string two_records = one_record + "write x 2 2 b; fsync x; ";

TEST(RotOfALog, SparesAllThatItsLastSyncCovered) {
    EXPECT_EQ(rotting(Area::log, one_record), "");
    EXPECT_EQ(rotting(Area::log, two_records), "x:01");
    EXPECT_EQ(rotting(Area::log, two_records + "write x 4 1 c; write x 5 1 d; fsync x"), "x:0123");
    EXPECT_EQ(rotting(Area::log, two_records + "fsync x"), "x:01");
}

TEST(RotOfALog, NeedsADurableWriteThatBeganAfterTheSync) {
    EXPECT_EQ(rotting(Area::log, one_record + "write x 2 2 b"), "");
    EXPECT_EQ(rotting(Area::log, "create x; write x 0 2 a & fsync x & write x 2 2 b; fsync x"), "");
    EXPECT_EQ(rotting(Area::log, one_record + "write x 2 2 b; !fsync x; fsync x"), "");
    EXPECT_EQ(rotting(Area::log, one_record + "write x 2 2 b; crash; fsync x"), "");
    EXPECT_EQ(rotting(Area::log, one_record + "write x 2 2 b; kill; write x 4 1 c; fsync x"),
              "x:01");
}

TEST(RotOfALog, SparesHolesAndTakesNoZerosForARecord) {
    EXPECT_EQ(rotting(Area::log, one_record + "write x 7 2 b; fsync x"), "x:01");
    EXPECT_EQ(rotting(Area::log, one_record + "allocate x 9000; fsync x"), "");
    const std::string zeros = std::string("write x 2 5 ") + '\0';
    EXPECT_EQ(rotting(Area::log, one_record + zeros + "; fsync x"), "");
}

TEST(RotOfALog, SparesTheLastRecordOfATruncatedOrRecycledFile) {
    EXPECT_EQ(rotting(Area::log, two_records + "resize x 2; fsync x"), "");
    EXPECT_EQ(rotting(Area::log, two_records + "write x 0 3 c; fsync x"), "");
    EXPECT_EQ(rotting(Area::log, two_records + "write x 1 1 c; fsync x"), "x:0");
}

TEST(RotOfALog, ReachesTheEndOfAFileThatTheStoreHasLeft) {
    const std::string next = "create x2; write x2 0 1 b; ";
    EXPECT_EQ(rotting(Area::log, one_record + next), "");
    EXPECT_EQ(rotting(Area::log, one_record + next + "fsync x2"), "x:01");
    EXPECT_EQ(rotting(Area::log, one_record + "write a 1 1 n; fsync a"), "");
    // These two files grow side by side.
    EXPECT_EQ(rotting(Area::log, next + "fsync x2; " + one_record + "write x2 1 1 c; fsync x2"),
              "x2:0");
}

TEST(RotOfOtherFiles, ReachesAllOfAFileThatWasSyncedAndThenRenamed) {
    const std::string written = "create t; write t 0 2 a; ";
    EXPECT_EQ(rotting(Area::meta, written + "fsync t; rename t x"), "x:01");
    EXPECT_EQ(rotting(Area::log, written + "fsync t; rename t x"), "");
    EXPECT_EQ(rotting(Area::meta, written + "rename t x; fsync x"), "");
    EXPECT_EQ(rotting(Area::meta, written + "fsync t; rename t x; write x 0 1 b; fsync x"), "");
    EXPECT_EQ(
        rotting(Area::snapshot, "mkdir t; create t/s; write t/s 0 1 a; fsync t/s; rename t x"),
        "x/s:0");
}

TEST(RotOfOtherFiles, ReachesASnapshotButNoVoteOnceTheStoreHasWrittenElsewhere) {
    EXPECT_EQ(rotting(Area::snapshot, one_record), "");
    EXPECT_EQ(rotting(Area::snapshot, one_record + "write a 1 1 n; fsync a"), "x:01");
    EXPECT_EQ(rotting(Area::meta, one_record + "write a 1 1 n; fsync a"), "");
}

class DamageInTheWorld : public ::testing::Test, public Computer {
  protected:
    DamageInTheWorld() : Computer(checking(Area::log)) { play(*this, two_records); }

    static DiskLoses lost_end(std::uint64_t bytes) {
        return {DiskLoses::Part::end, FilePattern("x*"), bytes};
    }
    std::string files() const { return describe_files(*machine->own_disk().files); }
};

TEST_F(DamageInTheWorld, FlipsOneBitOnceTheServerIsDownAndKeepsIt) {
    const std::uint64_t fault = inject(DiskRots{});
    EXPECT_EQ(files(), "a=o1 x=a2b2");
    EXPECT_EQ(world.fired(fault), 0U);
    EXPECT_EQ(world.lost_disks().all(), NodeSet::of(n1));
    const std::string damaged = after(Crash{CrashStyle::killed});
    EXPECT_EQ(world.fired(fault), 1U);
    const Record flip = harness.records(Kind::file_damaged).at(0);
    std::string expected = "aabb";
    expected[flip.a] = static_cast<char>('a' ^ (1 << flip.b));
    const FileTree& tree = *machine->own_disk().files;
    EXPECT_EQ(content_of(*tree.find(tree.find({root_folder, "x"}))), expected);
    EXPECT_EQ(after(Crash{CrashStyle::losing}), damaged);
}

TEST_F(DamageInTheWorld, CutsTheNewestFileThatHasDataAndSkipsItsPreallocatedZeros) {
    play(*this, "create x1; write x1 0 5 c; allocate x1 9000; fsync x1; create x0; fsync x0");
    inject(lost_end(2));
    EXPECT_EQ(after(Crash{}), "a=o1 x=a2b2 x0= x1=c3");
    EXPECT_EQ(machine->own_disk().damage, "'x1' lost its end, the bytes 3 to 4");
    inject(lost_end(100));
    inject(DiskLoses{DiskLoses::Part::file, FilePattern("x*")});
    EXPECT_EQ(after(Crash{}), "a=o1 x=a2b2 x1=");
}

TEST_F(DamageInTheWorld, EndsWithAWipeOrASoundBackupButNotWithADamagedOne) {
    inject(lost_end(1));
    inject(DiskBackup{});
    EXPECT_EQ(after(Crash{}), "a=o1 x=a2b1");
    EXPECT_EQ(after(DiskRestore{}), "a=o1 x=a2b2");
    EXPECT_TRUE((world.damaged_machines() | world.lost_disks().all()).is_empty());
    inject(lost_end(1));
    after(Crash{});
    inject(DiskBackup{});
    EXPECT_EQ(after(DiskRestore{}), "a=o1 x=a2b1");
    EXPECT_EQ(world.damaged_machines() & world.lost_disks().all(), NodeSet::of(n1));
    const std::uint64_t overtaken = inject(lost_end(1));
    EXPECT_EQ(after(Wipe{}), "nothing");
    EXPECT_EQ(world.fired(overtaken), 0U);
    EXPECT_EQ(machine->own_disk().damage, "");
}

TEST_F(DamageInTheWorld, CostsTheDiskEvenInTheVote) {
    EXPECT_TRUE(world.costs_disk(DiskRots{Area::meta}));
    EXPECT_FALSE(Computer().world.costs_disk(DiskRots{Area::meta}));
}

TEST_F(DamageInTheWorld, AFaultOfOneFileSparesTheOthers) {
    using enum DiskFails::Operation;
    constexpr auto once = DiskFails::Extent::once;
    results.clear();
    inject(DiskFails{sync, once, 0, FilePattern("x")});
    play(*this, "fsync a; fsync x; fsync x");
    EXPECT_EQ(results, (std::vector{SyncResult::durable, SyncResult::failed, SyncResult::durable}));

    inject(DiskFails{read, once, 3, FilePattern("a")});
    inject(DiskFails{read, once, 0, FilePattern("x")});
    EXPECT_EQ(errors(), FileError::none);
    inject(DiskFails{read, once});
    take("read x", FileError::one_read);
    EXPECT_EQ(errors(), FileError::none);
    EXPECT_EQ(machine->own_disk().file_faults.size(), 2U);
    take("read x", FileError::one_read);
    ASSERT_EQ(machine->own_disk().file_faults.size(), 1U);
    EXPECT_STREQ(machine->own_disk().file_faults[0].files.c_str(), "a");
    EXPECT_EQ(machine->own_disk().file_faults[0].errors, 2U << 16 | 8U);
}

TEST(FilePattern, MatchesAWholePathAndKnowsOnlyStars) {
    for (const char* pattern : {"*", "wal/7.log", "*.log", "w*/*", "*7*", "**g", "wal/7.log*"})
        EXPECT_TRUE(matches_pattern("wal/7.log", pattern)) << pattern;
    for (const char* pattern : {"", "wal", "7.log", "wal/?.log", "*.lo", "*log*log", "wal/7*7.log"})
        EXPECT_FALSE(matches_pattern("wal/7.log", pattern)) << pattern;
}

}  // namespace
}  // namespace whitewater::sim::file_damage_test
