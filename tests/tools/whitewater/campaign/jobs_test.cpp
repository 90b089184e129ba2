// Tests that `whitewater run` prints the same with any number of jobs.
#include <gtest/gtest.h>

#include "sim/base/bytes.hpp"
#include "tests/tools/whitewater/support.hpp"
#include "tools/whitewater/run/run_scenarios.hpp"

namespace whitewater::tools::jobs_test {
namespace {

// A scenario that fails in several ways, because another node becomes leader.
const char* const guess = R"(nodes      3
clients    1

await      leader as first            within 2s
c1         put x 1                    -> ok
expect     n1 is leader
)";

std::string on_disk() {
    const std::string file = temporary_file("scenario");
    write_bytes(file, as_bytes(std::string_view(guess)));
    return file;
}

TEST(Jobs, DoNotChangeTheOutput) {
    const std::string file = on_disk();
    const std::string trace = temporary_file("trace");
    for (const Words& more : {Words{}, Words{"--json"}, Words{"--explain", "--trace", trace}}) {
        Words words = {file, file, "--seeds", "1..40"};
        words.append_range(more);
        const auto with_jobs = [&](const char* jobs) {
            Words all = words;
            all.insert(all.end(), {"--jobs", jobs});
            return result_of(run_command, all);
        };
        const CommandResult one = with_jobs("1");
        EXPECT_EQ(one.code, 5);
        for (const char* jobs : {"2", "5"}) {
            const CommandResult several = with_jobs(jobs);
            EXPECT_EQ(several.code, one.code);
            EXPECT_EQ(several.out, one.out);
            EXPECT_EQ(several.err, one.err);
        }
    }
}

TEST(Jobs, CountEqualFailuresAndNameTheFirst) {
    const std::string file = on_disk();
    const CommandResult result = result_of(run_command, {file, "--seeds", "1..40"});
    const std::string first = "FAILED  " + file + "  seed ";
    const std::size_t at = result.out.find(first);
    ASSERT_NE(at, std::string::npos) << result.out;
    EXPECT_EQ(result.out.find(first, at + 1), std::string::npos) << result.out;
    const std::uint64_t seed = std::stoull(result.out.substr(at + first.size()));
    EXPECT_TRUE(result.out.contains(
        fmt::format("reproduce with\n  whitewater run {} --seed {}\n", file, seed)))
        << result.out;
}

TEST(Jobs, MustBeAtLeastOne) {
    for (const char* jobs : {"0", "-1", "two", "1000000"}) {
        const CommandResult result = result_of(run_command, {on_disk(), "--jobs", jobs});
        EXPECT_EQ(result.code, 2) << jobs;
        EXPECT_EQ(result.err.substr(0, 6), "--jobs") << result.err;
    }
}

TEST(Jobs, StopWhenInterrupted) {
    RunCommandOptions options;
    options.scenarios = {scenarios::scenario_of("nodes 3\n\nawait leader within 5s\n")};
    options.seeds = campaign::Seeds{1, 1'000'000'000};
    options.simulation.jobs = 2;
    // Some of these interrupt the command after exactly one run.
    for (int most = 1; most <= 30; ++most) {
        int polls = 0;
        options.simulation.is_interrupted = [&polls, most] { return ++polls > most; };
        ::testing::internal::CaptureStdout();
        ::testing::internal::CaptureStderr();
        EXPECT_EQ(run_scenarios(options), 130);
        std::fflush(stdout);
        EXPECT_EQ(::testing::internal::GetCapturedStdout().substr(0, 13), "interrupted  ");
        const std::string text = ::testing::internal::GetCapturedStderr();
        EXPECT_TRUE(text.contains("interrupted; continue with --seeds ")) << text;
    }
}

}  // namespace
}  // namespace whitewater::tools::jobs_test
