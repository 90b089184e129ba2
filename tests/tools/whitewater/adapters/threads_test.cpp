// Tests the settings, stalls, and stacks of a guest with threads.
#include "scenarios/swarm/random_scenario.hpp"
#include "tests/tools/whitewater/adapters/support.hpp"

namespace whitewater::tools::threads_test {
namespace {

// Each server stalls at its start, with the rates that it got as the place. None ever leads.
const char* const with_threads = R"(
read()
write("H", 1, "mine", "", 16384, 0, 0, 0, 3)
while True:
    frame = read()
    if frame[:1] == b"B":
        rates = frame[:-72]  # nine later fields follow, of eight bytes each without files
        yields, stalls, longest = (int.from_bytes(rates[i:][:8], "little") for i in (-24, -16, -8))
        write("Z", longest, f"rates {yields} {stalls}")
    if frame[:1] == b"W":
        write("W", "".join(f"thread {i} waits\n" for i in range(20)))
    elif frame[:1] != b"C":
        write("D", 1)
)";

CommandResult run_with_threads(const std::string& setup, std::vector<std::string> words = {}) {
    words.insert(words.end(),
                 {short_scenario(setup), "--raft-command", python_program(with_threads)});
    return result_of(run_command, words);
}

TEST(Threads, GetTheirRatesAndLeaveStallsInTheTrace) {
    const std::string trace = temporary_file("trace");
    run_with_threads("raft yields 50% stalls 3% longest-stall 7ms", {"--trace", trace});
    const std::string shown = result_of(show_command, {trace}).out;
    EXPECT_HAS(shown, "n3 stalls a thread for 7000us");
    EXPECT_HAS(shown, "rates 500000 30000");
}

TEST(Threads, ExplainAWaitInVainWithTheFirstLinesOfEachServer) {
    EXPECT_HAS(run_with_threads("").out, "at the end:\n  | --verbose lists them\n");
    const CommandResult result = run_with_threads("", {"--verbose"});
    EXPECT_EQ(result.code, 4);
    EXPECT_HAS(result.out,
               "  | n1: thread 15 waits\n  | n1: --json has the rest\n  | n2: thread 0");
    EXPECT_HAS(run_with_threads("", {"--json"}).out, "n3: thread 19 waits");
}

TEST(Threads, AreMissingFromOurOwnRaftWhichSaysSo) {
    const std::string scenario = short_scenario("raft stalls 3%");
    const CommandResult result = result_of(run_command, {scenario});
    EXPECT_EQ(result.code, 0);
    EXPECT_HAS(result_of(run_command, {scenario, "--verbose"}).out, "setting.stalls");
}

TEST(Threads, AreInterruptedByTheSwarmWhichChangesNoOtherDraw) {
    scenarios::Swarm swarm;
    swarm.has_threads = true;
    std::set<std::pair<bool, bool>> drawn;
    for (std::uint64_t seed = 1; seed <= 40; ++seed) {
        const scenarios::RaftSettings raft = random_scenario(seed, swarm).setup.raft;
        scenarios::RaftSettings without = scenarios::random_scenario(seed).setup.raft;
        drawn.emplace(raft.yields != without.yields, raft.stalls != without.stalls);
        EXPECT_TRUE(raft.stalls == Ratio{} || raft.longest_stall * 4 < raft.election.min) << seed;
        without.yields = raft.yields;
        without.stalls = raft.stalls;
        without.longest_stall = raft.longest_stall;
        EXPECT_EQ(raft, without) << seed;
    }
    EXPECT_EQ(drawn.size(), 4U);
}

}  // namespace
}  // namespace whitewater::tools::threads_test
