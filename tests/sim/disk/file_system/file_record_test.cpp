// The rules of the crash model. Most tests list every state that a power loss can leave.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tests/sim/disk/file_system/file_steps.hpp"

namespace whitewater::sim::file_record_test {
namespace {

using enum CrashStyle;
using States = FileStates;
constexpr auto posix = FileSystemRecord::Model::posix;

// Starts with the durable file `a`, whose number is 2.
FileSteps with_old(int size, const std::string& steps, FileSystemRecord::Model model = {}) {
    return FileSteps(fmt::format("create a; write a 0 {} o; settle; {}", size, steps), model);
}

TEST(FileJournal, SurvivesAsAPrefix) {
    EXPECT_EQ(FileSteps("create a; resize a 5; mkdir d; unlink a").states(),
              (States{"nothing", "a=", "a=_5", "a=_5 d/", "d/"}));
    EXPECT_EQ(with_old(1, "create b; write a 1 1 n").states(),
              (States{"a=o1", "a=o1 b=", "a=o1_1 b=", "a=o1n1 b="}));
}

TEST(FileJournal, RenamesAtomicallyButWithoutTheData) {
    EXPECT_EQ(with_old(1, "create t; write t 0 2 n; fsync t; rename t a").states(),
              (States{"a=o1 t=n2", "a=n2"}));
    EXPECT_EQ(with_old(1, "create t; write t 0 2 n; rename t a; fsync .").states(),
              (States{"a=", "a=_2", "a=n2"}));
}

TEST(FileSync, SavesTheJournalUpToTheLastChangeOfItsFile) {
    EXPECT_EQ(
        FileSteps("create a; write a 0 1 n; create b; write b 0 1 n; create c; fsync b").least(),
        "a= b=n1");
}

TEST(FileSync, OfDataSavesANewSize) {
    EXPECT_EQ(with_old(1, "resize a 3; fdatasync a").least(), "a=o1_2");
}

TEST(FileSync, WaitsForATimestampThatFdatasyncHasSkipped) {
    FileSteps steps = with_old(1, "create b; write a 0 1 n; fdatasync a");
    EXPECT_EQ(steps.least(), "a=n1");
    steps.take("fsync a");
    EXPECT_EQ(steps.least(), "a=n1 b=");
}

TEST(FileSync, CoversOnlyWhatCameBeforeItsBeginning) {
    FileSteps steps = with_old(1, "write a 0 1 m; begin fsync a; write a 0 2 n; rename a b");
    EXPECT_EQ(steps.least(), "a=o1");
    steps.take("end 0");
    EXPECT_EQ(steps.least(), "a=m1");
}

TEST(FileSync, ThatIsOvertakenBringsNothingBack) {
    EXPECT_EQ(with_old(1, "write a 0 1 m; begin fsync a; write a 0 1 n; fsync a; end 0").states(),
              States{"a=n1"});
}

TEST(FileData, HasAnyVersionInEachOverwrittenSector) {
    const FileSteps steps = with_old(513, "write a 511 2 m; write a 512 1 n");
    EXPECT_EQ(steps.states(),
              (States{"a=o513", "a=o512m1", "a=o512n1", "a=o511m1o1", "a=o511m2", "a=o511m1n1"}));
    EXPECT_EQ(steps.states(any, 4096), (States{"a=o513", "a=o511m2", "a=o511m1n1"}));
}

TEST(FileData, IsWholeZeroOrMissingInEachNewBlock) {
    EXPECT_EQ(
        with_old(0, "write a 0 5000 n").states(),
        (States{"a=", "a=_4096", "a=n4096", "a=_5000", "a=n4096_904", "a=_4096n904", "a=n5000"}));
    EXPECT_EQ(with_old(0, "allocate a 4096; fsync a; write a 0 4000 n").states(),
              (States{"a=_4096", "a=n4000_96"}));
}

TEST(FileData, CanMissAnySectorOfAnAppendToAnOldBlock) {
    EXPECT_EQ(with_old(1, "write a 1 512 n").states(),
              (States{"a=o1", "a=o1_512", "a=o1n511_1", "a=o1_511n1", "a=o1n512"}));
}

TEST(FileData, CanBeNewWhileTheSizeIsOld) {
    EXPECT_EQ(with_old(3, "write a 0 5 n").states(), (States{"a=o3", "a=o3_2", "a=n3", "a=n5"}));
    EXPECT_EQ(with_old(3, "write a 0 5 n; mkdir d").states().count("a=n3 d/"), 1U);
}

TEST(FileData, SurvivesAsTheStyleSays) {
    const FileSteps steps = with_old(1024, "write a 0 1024 n; create b");
    EXPECT_EQ(steps.states(losing), States{"a=o1024"});
    EXPECT_EQ(steps.states(keeping), States{"a=n1024 b="});
    EXPECT_EQ(steps.states(prefix), (States{"a=o1024", "a=n1024", "a=n1024 b="}));
    EXPECT_EQ(steps.states(any).size(), 8U);
    EXPECT_EQ(steps.states(tearing),
              (States{"a=o1024 b=", "a=n512o512 b=", "a=o512n512 b=", "a=n1024 b="}));
    EXPECT_EQ(steps.states(garbling), steps.states(tearing));
}

TEST(FileTruncation, ToNothingNeverMixesOldAndNewData) {
    EXPECT_EQ(with_old(5, "resize a 0; write a 0 2 n").states(),
              (States{"a=o5", "a=", "a=_2", "a=n2"}));
}

TEST(FileTruncation, WithinABlockCanLeaveZerosAndTheOldSize) {
    EXPECT_EQ(with_old(5, "resize a 2; write a 2 1 n").states(),
              (States{"a=o5", "a=o2_3", "a=o2n1_2", "a=o2", "a=o2_1", "a=o2n1"}));
}

TEST(FileTruncation, CutsEarlierWritesForGood) {
    EXPECT_EQ(with_old(0, "write a 0 5000 n; resize a 4; resize a 9; mkdir d; fsync d").states(),
              (States{"a=_9 d/", "a=n4_5 d/"}));
}

TEST(FileTruncation, TurnsAnOverwriteIntoAnAppend) {
    EXPECT_EQ(with_old(5, "resize a 2; mkdir d; write a 2 1 n; fdatasync a").least(), "a=o2n1 d/");
    EXPECT_EQ(with_old(5, "resize a 2; mkdir d; write a 1 1 n; fdatasync a").least(), "a=o1n1");
}

TEST(FailedFileSync, LeavesDataReadableButUnsavedUntilItsBlockChanges) {
    FileSteps steps = with_old(5000, "write a 0 5000 m; begin fsync a; fail 0; fsync a");
    EXPECT_EQ(describe_files(steps.files()), "a=m5000");
    EXPECT_EQ(steps.states(), States{"a=o5000"});
    steps.take("write a 0 1 n; fsync a");
    EXPECT_EQ(steps.states(), States{"a=n1m4095o904"});
    steps.take("resize a 4100; fsync a");
    EXPECT_EQ(steps.states(), States{"a=n1m4099"});
}

TEST(FailedFileSync, LeavesAHoleBeforeLaterAppends) {
    EXPECT_EQ(
        with_old(1, "write a 1 4095 m; begin fsync a; fail 0; write a 4096 1 n; fsync a").states(),
        States{"a=o1_4095n1"});
}

TEST(FailedFileSync, SparesOtherFilesAndBlocksThatWereWrittenMeanwhile) {
    EXPECT_EQ(
        with_old(
            2,
            "create b; write b 0 1 n; write a 0 1 m; begin fsync a; write a 1 1 n; fail 0; settle")
            .states(),
        States{"a=m1n1 b=n1"});
}

TEST(FileLinks, ShareTheirData) {
    FileSteps steps = with_old(1, "link a b; rename a b; write a 0 1 n; fsync b");
    EXPECT_EQ(steps.states(), States{"a=n1 b=n1"});
    steps.take("unlink b");
    EXPECT_EQ(steps.files().path_of(2), "a");
}

TEST(FileLinks, AreNotNeededToUseAnOpenFile) {
    FileSteps steps = with_old(1, "unlink a; write #2 1 1 n");
    EXPECT_EQ(steps.files().path_of(2), "(removed)");
    EXPECT_EQ(steps.states(), (States{"a=o1", "nothing"}));
    steps.take("fsync #2; resize #2 9; fsync #2; begin fsync #2; fail 0");
    EXPECT_EQ(steps.states(), States{"nothing"});
}

TEST(PosixNames, NeedASyncOfEachFolder) {
    FileSteps steps("mkdir d; create d/a; write d/a 0 1 n; fsync d/a", posix);
    EXPECT_EQ(steps.states(), (States{"nothing", "d/", "d/ d/a=n1"}));
    steps.take("fsync d");
    EXPECT_EQ(steps.states(), (States{"nothing", "d/ d/a=n1"}));
    steps.take("fsync .");
    EXPECT_EQ(steps.states(), States{"d/ d/a=n1"});
}

TEST(PosixNames, KeepTheirOrderOnlyIfTheyAreRelated) {
    EXPECT_EQ(FileSteps("create a; create b", posix).states(),
              (States{"nothing", "a=", "b=", "a= b="}));
    EXPECT_EQ(with_old(1, "rename a b; create a", posix).states(),
              (States{"a=o1", "b=o1", "a= b=o1"}));
    EXPECT_EQ(
        with_old(1, "mkdir d; settle; create b; rename a b; rename b d/c; fsync d", posix).states(),
        States{"d/ d/c=o1"});
}

TEST(PosixNames, NeverPutTwoFoldersIntoEachOther) {
    EXPECT_EQ(FileSteps("mkdir d; mkdir d/e; settle; rename d/e e; rename d e/d", posix).states(),
              (States{"d/ d/e/", "d/ e/", "e/ e/d/"}));
}

TEST(PosixNames, EndWithTheirFolder) {
    const FileSteps steps = with_old(1, "mkdir d; link a d/b; fsync d", posix);
    EXPECT_EQ(steps.after({Key(0), losing}).path_of(2), "a");
}

// Returns each state together with the losses that were reported for it.
States reports(const FileSteps& steps) {
    constexpr std::array fates = {"lost", "torn", "zeroed", "sync_failed", "posix"};
    States all;
    for (std::uint64_t seed = 1; seed <= 500; ++seed) {
        FileSystemRecord record = steps.record();
        std::string text;
        for (const FileSystemRecord::Loss& loss : record.lose_power({Key(seed), any}))
            text +=
                fmt::format(", {} {}", loss.event, fates.at(static_cast<std::size_t>(loss.fate)));
        all.insert(describe_files(record.files()) + text);
    }
    return all;
}

TEST(FileLosses, SayWhatBecameOfEachChange) {
    EXPECT_EQ(reports(with_old(4097, "write a 4095 2 n")),
              (States{"a=o4097, 4 lost", "a=o4095n1o1, 4 torn", "a=o4096n1, 4 torn", "a=o4095n2"}));
    EXPECT_EQ(reports(with_old(0, "write a 0 1 n")),
              (States{"a=, 4 lost", "a=_1, 4 zeroed", "a=n1"}));
    EXPECT_EQ(reports(with_old(1, "write a 0 2 n")),
              (States{"a=o1, 4 lost", "a=o1_1, 4 zeroed", "a=n1, 4 torn", "a=n2"}));
    EXPECT_EQ(reports(with_old(2, "resize a 1")),
              (States{"a=o2, 4 lost", "a=o1_1, 4 torn", "a=o1"}));
    EXPECT_EQ(reports(with_old(1, "write a 0 1 n; begin fsync a; fail 0")),
              States{"a=o1, 4 sync_failed"});
    EXPECT_EQ(reports(FileSteps("create a; fsync a", posix)), (States{"nothing, 1 posix", "a="}));
}

TEST(FileLosses, NameNoWriteThatALaterOneHasCarriedToTheDisk) {
    EXPECT_EQ(reports(with_old(2, "write a 0 1 m; write a 1 1 n")),
              (States{"a=o2, 4 lost, 5 lost", "a=m1o1, 5 lost", "a=m1n1"}));
    for (const std::string& report : reports(with_old(1, "write a 1 1 m; write a 2 1 n")))
        EXPECT_NE(report.starts_with("a=o1m1"), report.contains(", 4 ")) << report;
}

TEST(FileWriteBack, BeginsOnceMuchIsPending) {
    FileSteps steps("create a");
    for (int i = 0; i < 16'383; ++i) steps.take(fmt::format("write a {} 1 m", i));
    EXPECT_EQ(steps.least(), "nothing");
    steps.take("write a 0 1 n");
    EXPECT_EQ(steps.least(), "a=m16383");
}

TEST(FileWriteBack, IgnoresTheDataOfFailedSyncs) {
    FileSteps steps("create a");
    for (int i = 0; i < 16'383; ++i) steps.take("write a 0 1 m");
    steps.take("begin fsync a; fail 0; create b; create c");
    EXPECT_EQ(steps.least(), "nothing");
}

TEST(FileMemory, IsFreedAlthoughSomeNameIsAlwaysPending) {
    for (const auto model : {FileSystemRecord::Model::journal, posix}) {
        FileSteps steps("mkdir d", model);
        for (int i = 0; i < 20; ++i) {
            steps.take(i % 2 == 0 ? "create a; write a 0 1 n" : "create a; write a 0 1 n; fsync a");
            const std::weak_ptr block =
                steps.files().find(steps.files().next_number() - 1)->blocks.at(0);
            steps.take(i % 4 < 2 ? "unlink a" : "create t; rename t a; unlink a");
            EXPECT_FALSE(block.expired());
            steps.take(fmt::format("create d/{}; fsync .", i));
            EXPECT_TRUE(block.expired());
        }
        EXPECT_EQ(steps.files().stored_bytes(), 0U);
    }
}

TEST(FileTree, SaysWhyAChangeIsImpossible) {
    using namespace std::string_literals;
    const FileTree files = with_old(1, "mkdir d; mkdir d/e; mkdir f; create g; unlink g").files();
    const std::map<std::string, std::vector<std::string>> steps_by_problem = {
        {"no file has that number", {"fsync #0", "write #7 0 1 n"}},
        {"a file may have at most 1 TiB", {"resize a 1099511627777", "write a 1099511627776 1 n"}},
        {"a folder has no data", {"write d 0 1 n", "resize . 0"}},
        {"no folder has that number", {"create a/b", "rename a x/b"}},
        {"a name must be one part of a path", {"create d/", "mkdir .", "link a ..", "mkdir ..\0"s}},
        {"there is no such name", {"unlink b", "rename x/b c"}},
        {"that name exists", {"create d", "link a a"}},
        {"a folder can't move into itself", {"rename d d/x", "rename d d/e/x"}},
        {"that folder isn't empty", {"unlink d", "rename f d", "rename d/e d"}},
        {"a file and a folder can't replace each other", {"rename a f", "rename f a"}},
        {"only a file that has a name can get another", {"link d b", "link #6 b"}},
        {"", {"rename d d", "rename d f", "unlink f", "resize a 1099511627776"}}};
    for (const auto& [expected, steps] : steps_by_problem) {
        for (const std::string& step : steps) {
            const char* problem = files.problem_with(parse_step(step, files));
            EXPECT_EQ(problem == nullptr ? "" : problem, expected) << step;
        }
    }
    constexpr auto create = FileChange::Kind::create;
    EXPECT_STREQ(files.problem_with({create, 6, {1, "b"}}), "a new file needs a higher number");
    EXPECT_STREQ(files.problem_with({create, UINT64_MAX, {1, "b"}}), "that number is too high");
    EXPECT_STREQ(files.problem_with({create, 7, {1, "d/b"}}), "a name must be one part of a path");
}

}  // namespace
}  // namespace whitewater::sim::file_record_test
