// `whitewater shrink` finds the failure in a scenario or a trace, and writes a shorter scenario.
#include "tests/tools/whitewater/support.hpp"

namespace whitewater::tools::shrink_test {
namespace {

// A client's retry takes effect twice, if the answer to its first attempt is lost.
const char* const retries = R"(nodes 3
clients 2
mutation no_dedup
network loss 2%

load c1 c2 append 50% get 50% on 2 keys every 5ms..20ms for 5s
chaos for 5s
    crash 1 nodes every 1s..2s for 100ms..300ms
)";

CommandResult shrink(const Words& words) {
    return result_of(shrink_command, words);
}

TEST(Shrink, WritesAScenarioThatFailsInTheSameWay) {
    const std::string scenario = file_of("scenario", retries);
    const std::string output = temporary_file("min.scenario");
    const CommandResult shrunk = shrink({scenario, "--seeds", "1..100", "-o", output});
    ASSERT_EQ(shrunk.code, 0) << shrunk.err;
    const std::string command = "reproduce with\n  whitewater run " + output + " --seed ";
    EXPECT_TRUE(shrunk.out.contains(command)) << shrunk.out;
    const CommandResult run = result_of(run_command, {output});
    EXPECT_EQ(run.code, 1) << run.out;
    EXPECT_TRUE(run.out.contains("safety: exactly_once")) << run.out;
    EXPECT_EQ(result_of(format_command, {output, "--check"}).code, 0);
}

TEST(Shrink, StartsFromATraceWithItsSettings) {
    const std::string scenario = file_of("scenario", retries);
    const std::string trace = temporary_file("trace");
    const Words recorded = {scenario, "--seeds", "1..100", "--set", "nodes=2", "--trace", trace};
    ASSERT_EQ(result_of(run_command, recorded).code, 1);
    const CommandResult shrunk = shrink({trace});
    ASSERT_EQ(shrunk.code, 0) << shrunk.err;
    EXPECT_TRUE(shrunk.out.starts_with("# safety: exactly_once: ")) << shrunk.out;
    EXPECT_FALSE(shrunk.out.contains("chaos")) << shrunk.out;
    const CommandResult seed = shrink({trace, "--seed", "3"});
    EXPECT_EQ(seed.code, 2);
    EXPECT_TRUE(seed.err.starts_with("--seed: ")) << seed.err;
}

TEST(Shrink, GivesTheSameResultForAnyNumberOfJobs) {
    const std::string scenario = file_of("scenario", retries);
    const auto output = [&](const char* jobs) {
        return shrink({scenario, "--seeds", "1..100", "--jobs", jobs}).out;
    };
    EXPECT_EQ(output("1"), output("3"));
}

TEST(Shrink, SaysWhyThereIsNothingToShrink) {
    const std::string calm = file_of("scenario", "nodes 3\nawait leader within 5s\n");
    const CommandResult passing = shrink({calm});
    EXPECT_EQ(passing.code, 5);
    EXPECT_EQ(passing.out, "");
    EXPECT_EQ(passing.err, calm + ": seed 1 passes, so there is nothing to shrink\n");
    EXPECT_EQ(shrink({calm, "--seeds", "1..70"}).err,
              calm + ": no run of seeds 1..70 fails, so there is nothing to shrink\n");
    const std::string empty = file_of("empty.scenario", "nodes 3\ncrash client\nwait 1s\n");
    EXPECT_EQ(shrink({empty}).code, 2) << "a mistake in the scenario";
    const std::string vacuous =
        file_of("vacuous.scenario", "nodes 3\nisolate n1 from n1\nwait 1s\n");
    EXPECT_TRUE(shrink({vacuous}).err.contains("vacuous, which can't be shrunk"));
}

TEST(Shrink, KeepsTheWriteThatAFailedCheckIsAbout) {
    const std::string file =
        file_of("scenario", "nodes 1\nc1 put x 1 -> ok\nc1 put x 2 -> ok\nc1 get x -> 1\n");
    const CommandResult result = result_of(shrink_command, {file});
    EXPECT_EQ(result.code, 0) << result.err;
    EXPECT_TRUE(result.out.contains("put x 1")) << result.out;
}

TEST(Shrink, RefusesWhatItCannotDo) {
    const std::string scenario = file_of("scenario", retries);
    EXPECT_EQ(shrink({scenario, scenario}).code, 2);
    EXPECT_EQ(shrink({scenario, "-o", scenario}).code, 2);
    EXPECT_EQ(shrink({scenario + ".missing"}).code, 2);
    EXPECT_EQ(shrink({"@election"}).code, 2);
    EXPECT_EQ(shrink({}).code, 2);
}

}  // namespace
}  // namespace whitewater::tools::shrink_test
