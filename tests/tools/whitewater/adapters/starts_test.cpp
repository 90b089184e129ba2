// Counts how often a campaign starts the program of its adapter.
#include "tests/tools/whitewater/adapters/support.hpp"

namespace whitewater::tools::starts_test {
namespace {

std::size_t starts_of(int (*command)(const std::vector<std::string>&),
                      std::vector<std::string> words, int code) {
    const std::string log = file_of("starts", "");
    const std::string raft = testing::project_file("tools/guests/python/raft.py");
    words.insert(words.end(),
                 {"--raft-command", "echo >> " + log + "; exec python3 -B '" + raft + "'"});
    const CommandResult result = result_of(command, words);
    EXPECT_EQ(result.code, code) << result.out << result.err;
    return testing::read_file(log).size();
}

TEST(Program, StartsOnceForItsHelloAndOnceForEachWorker) {
    EXPECT_EQ(starts_of(run_command, {short_scenario(), "--seeds=1..20", "-j1"}, 0), 2U);
    EXPECT_EQ(starts_of(run_command, {short_scenario(), "--seeds=1..70", "-j2"}, 0), 3U);
}

TEST(Program, StaysAliveWhileAFailureIsShrunk) {
    const std::string failing =
        file_of("scenario", "nodes 3\nwait 1s\nc1 put x 1 -> ok\nc1 get x -> none\n");
    EXPECT_EQ(starts_of(shrink_command, {failing, "-j1"}, 0), 2U);

    const std::string out = temporary_file("out");
    std::filesystem::remove_all(out);
    const std::size_t without = starts_of(
        explore_command, {failing, "--seeds=1..5", "-j1", "--out", out + "/1", "--no-shrink"}, 5);
    // Fresh programs confirm and record the shrunk run.
    EXPECT_EQ(starts_of(explore_command, {failing, "--seeds=1..5", "-j1", "--out", out + "/2"}, 5),
              without + 2);
}

}  // namespace
}  // namespace whitewater::tools::starts_test
