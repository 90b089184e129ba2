// Reads when nobody has written anything yet. A new leader must first commit an entry of its own
// term (§6.4), and no write helps it.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::idle_reads_test {
namespace {

// Each request gets only one attempt, because a second one would make the leader look again. The
// disk is slow, so the request arrives before the leader's first entry is durable.
std::string setup(int nodes, std::string_view reads) {
    return fmt::format(
        "nodes {}\nraft reads {}\ndisk sync 50ms..60ms\nclient attempt 2s timeout 2s\n", nodes,
        reads);
}

struct IdleRead : ::testing::TestWithParam<std::tuple<int, std::string_view>> {
    void expect_to_pass(std::string_view steps) const {
        const auto [nodes, reads] = GetParam();
        for (const std::uint64_t seed : {1U, 2U, 3U}) {
            RunOptions options;
            options.seed = seed;
            const RunResult result = play(setup(nodes, reads) + std::string(steps), options);
            EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
        }
    }
};

TEST_P(IdleRead, IsServedRightAfterTheFirstElection) {
    expect_to_pass("await leader within 5s\nc1 get x via leader -> none\n");
}

TEST_P(IdleRead, IsServedAfterALongSilence) {
    expect_to_pass("await leader within 5s\nwait 5s\nc1 get x via leader -> none\n");
}

TEST_P(IdleRead, IsServedRightAfterARestart) {
    expect_to_pass(
        "await converged within 5s\ncrash all\nrestart all\nawait leader within 5s\n"
        "c1 get x via leader -> none\n");
}

// A leader that reads its own store without asking may not have applied the write yet.
TEST_P(IdleRead, SeesWhatWasWrittenBeforeARestart) {
    if (std::get<1>(GetParam()) == "local") return;
    expect_to_pass(
        "c1 put x 1 -> ok\ncrash all\nrestart all\nawait leader within 5s\n"
        "c1 get x via leader -> 1\n");
}

INSTANTIATE_TEST_SUITE_P(AllModes, IdleRead,
                         ::testing::Combine(::testing::Values(1, 2, 3),
                                            ::testing::Values("log", "index", "local")),
                         [](const auto& test) {
                             return fmt::format("{}_nodes_{}", std::get<0>(test.param),
                                                std::get<1>(test.param));
                         });

}  // namespace
}  // namespace whitewater::scenarios::idle_reads_test
