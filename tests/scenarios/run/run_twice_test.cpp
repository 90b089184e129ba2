// Ctrl-C while a scenario runs twice.
#include <gtest/gtest.h>

#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::run_twice_test {
namespace {

const char* const long_run = R"(nodes 3
clients 1

load c1 put 100% on 1 keys every 1ms for 20s
await load done within 60s
)";

// Counts how often a run asks whether it should stop.
int polls_of(RunResult (*run)(const Scenario&, const RunOptions&)) {
    int polls = 0;
    RunOptions options;
    options.is_interrupted = [&] { return ++polls < 0; };
    run(scenario_of(long_run), options);
    return polls;
}

TEST(RunTwice, IsInterruptedAtAnyTimeWithoutBlamingTheRaft) {
    const int all = polls_of(run_twice);
    ASSERT_GT(all, 10);
    for (int most = 0; most < all; most += 1 + all / 9) {
        int polls = 0;
        RunOptions options;
        options.is_interrupted = [&] { return ++polls > most; };
        const RunResult result = run_twice(scenario_of(long_run), options);
        EXPECT_EQ(result.verdict, Verdict::interrupted) << complaint(result);
    }
}

}  // namespace
}  // namespace whitewater::scenarios::run_twice_test
