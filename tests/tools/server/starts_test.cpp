// Which records of starts a server and its peers accept.
#include "tools/server/disk/starts.hpp"

#include <gtest/gtest.h>

#include <cstddef>
#include <filesystem>
#include <vector>

#include "sim/base/ids.hpp"
#include "tests/tools/server/scratch_folder.hpp"
#include "tools/server/disk/data_directory.hpp"

namespace whitewater::server::starts_test {
namespace {

// One start of a server, which has recovered this much.
struct Program {
    explicit Program(const ScratchFolder& folder, AcknowledgedProgress recovered = {})
        : directory(folder.path(), 7, node(1)), starts(directory) {
        starts.begin(recovered);
    }

    DataDirectory directory;
    Starts starts;
};

// Returns the start as a peer has last seen it.
Start run_until(const ScratchFolder& folder, AcknowledgedProgress promised) {
    Program program(folder);
    program.starts.advance(promised);
    return program.starts.own().back();
}

TEST(Starts, AcceptTheSameLogALongerOneOrAShorterOneOfALaterTerm) {
    for (const AcknowledgedProgress recovered :
         {AcknowledgedProgress{3, 10}, AcknowledgedProgress{3, 11}, AcknowledgedProgress{4, 2}}) {
        const ScratchFolder folder;
        const Start known = run_until(folder, {3, 10});
        EXPECT_NO_THROW(Program(folder, recovered).starts.verify(known));
    }
}

TEST(Starts, RefuseAShorterLogEvenAfterItHasCaughtUpAndFromThenOn) {
    for (const AcknowledgedProgress recovered :
         {AcknowledgedProgress{3, 9}, AcknowledgedProgress{2, 50}}) {
        const ScratchFolder folder;
        const Start known = run_until(folder, {3, 10});
        Program(folder, recovered).starts.advance({5, 100});
        EXPECT_THROW(Program(folder, {5, 100}).starts.verify(known), Refusal);
        EXPECT_THROW(Program(folder, {5, 100}), Refusal);
    }
}

// A leader may remove what a follower has recovered, but not acknowledged, in the same term.
TEST(Starts, PromiseNothingByRecovering) {
    const ScratchFolder folder;
    const Start known = Program(folder, {3, 10}).starts.own().back();
    EXPECT_NO_THROW(Program(folder, {3, 7}).starts.verify(known));
}

// The snapshot of a virtual machine puts back its memory, too.
TEST(Starts, RefuseAProgramThatHasGoneBack) {
    const ScratchFolder folder;
    Program program(folder);
    program.starts.advance({3, 10});
    Start known = program.starts.own().back();
    program.starts.advance({3, 11});
    EXPECT_NO_THROW(program.starts.verify(known));
    known.progress.index = 12;
    EXPECT_THROW(program.starts.verify(known), Refusal);
}

TEST(Starts, RefuseAFolderFromBeforeTheyWereRecorded) {
    const ScratchFolder folder;
    const Start known = run_until(folder, {});
    std::filesystem::remove(folder.path() / "starts");
    EXPECT_THROW(Program(folder).starts.verify(known), Refusal);
}

TEST(Starts, AcceptAPeerThatHasMissedMoreOfThemThanAreKept) {
    const ScratchFolder folder;
    const Start known = run_until(folder, {3, 10});
    for (std::size_t i = 0; i < Starts::max_kept; ++i) run_until(folder, {});
    Program program(folder, {3, 10});
    EXPECT_EQ(program.starts.own().size(), Starts::max_kept);
    EXPECT_NO_THROW(program.starts.verify(known));
}

TEST(Starts, OfAPeerAreRememberedAndNeverReplacedByThoseOfACopy) {
    const ScratchFolder folder;
    const Start first{1, 11, {2, 5}};
    const Start second{2, 22, {3, 10}};
    EXPECT_TRUE(Program(folder).starts.admit(node(2), std::vector{first, second}));
    Program program(folder);
    EXPECT_FALSE(program.starts.admit(node(2), std::vector<Start>{first, {2, 98}, {3, 99}}));
    EXPECT_FALSE(program.starts.admit(node(2), std::vector<Start>{{2, 22, {3, 9}}, {3, 33}}));
    EXPECT_EQ(program.starts.latest_of(node(2)), second);
    EXPECT_TRUE(program.starts.admit(node(2), std::vector<Start>{first, second, {3, 33}}));
    EXPECT_FALSE(program.starts.admit(node(2), std::vector{second}));
}

}  // namespace
}  // namespace whitewater::server::starts_test
