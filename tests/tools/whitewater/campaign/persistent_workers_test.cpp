// Tests that pools share persistent workers, and that no outcome goes to the wrong seed.
#include <gtest/gtest.h>
#include <unistd.h>

#include <csignal>
#include <set>

#include "scenarios/workers/pool.hpp"

namespace whitewater::tools::persistent_workers_test {
namespace {

// Answers with its process and the size of its input. Seed 101 never ends by itself, and dies when
// it is recalled. At seed 200, its program ends.
Bytes tell_process(const workers::Assignment& assignment) {
    while (assignment.seed == 101)
        if (assignment.should_stop()) std::raise(SIGKILL);
    activity().program =
        assignment.seed == 200 ? Activity::Program::ended : Activity::Program::none;
    Bytes answer;
    Writer to(answer);
    to.u64(static_cast<std::uint64_t>(::getpid()));
    to.u64(assignment.seed);
    to.u64(assignment.input.size());
    return answer;
}

class PersistentWorkersTest : public ::testing::Test {
  protected:
    PersistentWorkersTest() { workers.set_task(tell_process); }

    void expect_next(workers::Pool& pool, std::uint64_t seed, std::uint64_t input_size = 0) {
        const workers::Outcome outcome = pool.next().value_or(workers::Outcome());
        Reader from(outcome.answer);
        EXPECT_EQ(processes.insert(from.u64()).second, outcome.is_alone) << seed;
        EXPECT_EQ(from.u64(), seed);
        EXPECT_EQ(from.u64(), input_size);
    }

    workers::PersistentWorkers workers;
    std::set<std::uint64_t> processes;
};

TEST_F(PersistentWorkersTest, ServesASearchAndThePoolsThatInterruptItWithOneProcess) {
    constexpr std::size_t large = 1'000'000;
    workers::Pool search({{0, 1, 30}}, workers, {.batch = 4});
    for (std::uint64_t seed = 1; seed <= 30; ++seed) {
        expect_next(search, seed);
        workers::Pool round({{0, 50, 60}}, workers, {.input_of = [](std::uint64_t run_seed) {
                                return Bytes(large + run_seed);
                            }});
        expect_next(round, 50, large + 50);
    }
    EXPECT_FALSE(search.next().has_value());
    EXPECT_EQ(processes.size(), 1U);
}

TEST_F(PersistentWorkersTest, BlamesNoSeedForADeathInARecalledOrder) {
    for (int round = 0; round < 20; ++round) {
        workers::Pool pool({{0, 100, 101}}, workers, {.batch = 2});
        expect_next(pool, 100);
    }
}

TEST_F(PersistentWorkersTest, ReplacesAWorkerWhoseProgramHasEnded) {
    workers::Pool pool({{0, 199, 202}}, workers, {.batch = 4});
    for (std::uint64_t seed = 199; seed <= 202; ++seed) expect_next(pool, seed);
    EXPECT_EQ(processes.size(), 2U);
}

}  // namespace
}  // namespace whitewater::tools::persistent_workers_test
