// Tests that each seed gets exactly one outcome, whatever happens to the workers.
#include "scenarios/workers/pool.hpp"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <string>

#include "scenarios/campaign/runs/scenario_task.hpp"

extern "C" void __assert_fail(const char*, const char*, unsigned, const char*) noexcept;

namespace whitewater::tools::pool_test {
namespace {

Bytes bytes_of(const std::string& text) {
    const ByteView view = as_bytes(text);
    return {view.begin(), view.end()};
}

std::string text_of(const workers::Outcome& outcome) {
    const std::string result = outcome.death.has_value()
                                   ? workers::finding_for(*outcome.death).name()
                                   : std::string(as_text(outcome.answer));
    return std::to_string(outcome.scenario) + ":" + std::to_string(outcome.seed) + "=" + result;
}

// Returns all outcomes, separated by spaces.
std::string outcomes(workers::Pool& pool) {
    std::string text;
    while (const std::optional<workers::Outcome> outcome = pool.next())
        text += (text.empty() ? "" : " ") + text_of(*outcome);
    return text;
}

std::string outcomes(const std::vector<workers::SeedRange>& work, const workers::WorkerTask& task,
                     unsigned jobs) {
    workers::Pool pool(work, task, {.jobs = jobs});
    return outcomes(pool);
}

Bytes last_digit(const workers::Assignment& assignment) {
    return bytes_of(std::to_string(assignment.seed % 10));
}

TEST(Pool, ReturnsTheAnswersInTheOrderOfTheSeeds) {
    const std::uint64_t most = ~std::uint64_t{0};
    for (const unsigned jobs : {1U, 2U, 5U})
        EXPECT_EQ(outcomes({{0, 8, 11}, {1, 7, 7}, {2, most - 1, most}}, last_digit, jobs),
                  "0:8=8 0:9=9 0:10=0 0:11=1 1:7=7 2:18446744073709551614=4 "
                  "2:18446744073709551615=5");
}

TEST(Pool, ReturnsAnswersOfAnySize) {
    const std::size_t size = 3'000'000;
    workers::Pool pool({{0, 1, 2}}, [](const workers::Assignment&) { return Bytes(size, 7); }, {});
    for (int i = 0; i < 2; ++i) EXPECT_EQ(pool.next()->answer, Bytes(size, 7));
    EXPECT_FALSE(pool.next().has_value());
}

// Seeds 1 to 200 make batches of 16.
constexpr std::uint64_t many = 200;

TEST(Pool, ContinuesWithTheNextSeedAfterAWorkerDied) {
    const workers::WorkerTask task = [](const workers::Assignment& assignment) {
        std::signal(SIGSEGV, SIG_DFL);  // a sanitizer would exit instead
        if (assignment.seed % 16 == 3) std::raise(SIGSEGV);
        if (assignment.seed % 16 == 4) ::_exit(0);
        if (assignment.seed % 16 == 5) std::exit(3);
        if (assignment.seed % 16 == 6) __assert_fail("a < b", "guest.c", 7, "vote");
        if (assignment.seed % 16 == 0) std::raise(SIGKILL);
        return bytes_of("ok");
    };
    std::string expected;
    for (std::uint64_t seed = 1; seed <= many; ++seed) {
        const std::array names = {"lost", "ok", "ok", "crash", "exit", "exit", "assertion", "ok"};
        expected += (seed == 1 ? "0:" : " 0:") + std::to_string(seed) + "=" +
                    names[std::min<std::size_t>(seed % 16, names.size() - 1)];
    }
    for (const unsigned jobs : {1U, 2U, 5U})
        EXPECT_EQ(outcomes({{0, 1, many}}, task, jobs), expected);
}

// Otherwise, the order of the output would depend on the number of jobs.
TEST(Pool, PrintsNothingIfAnAssertionFailsInAWorker) {
    const workers::WorkerTask task = [](const workers::Assignment&) -> Bytes {
        __assert_fail("a < b", "guest.c", 7, "vote");
        return {};
    };
    ::testing::internal::CaptureStderr();
    EXPECT_EQ(outcomes({{0, 1, 1}}, task, 1), "0:1=assertion");
    EXPECT_EQ(::testing::internal::GetCapturedStderr(), "");
}

TEST(Pool, GivesTheSameAnswersForAnyNumberOfJobsEvenIfTheTaskKeepsState) {
    const workers::WorkerTask task = [](const workers::Assignment&) {
        static int calls = 0;
        return bytes_of(std::to_string(++calls));
    };
    const std::string one = outcomes({{0, 1, many}}, task, 1);
    EXPECT_TRUE(one.contains("0:16=16 0:17=1 ")) << one;
    EXPECT_EQ(outcomes({{0, 1, many}}, task, 2), one);
    EXPECT_EQ(outcomes({{0, 1, many}}, task, 5), one);
}

TEST(Pool, StartsANewWorkerOnlyAfterADeathIfItReusesThem) {
    const workers::WorkerTask task = [](const workers::Assignment& assignment) {
        static int calls = 0;
        if (assignment.seed == 100) ::_exit(3);
        return bytes_of(std::to_string(++calls));
    };
    workers::Pool pool({{0, 1, many}}, task, {.reuses_workers = true});
    const std::string all = outcomes(pool);
    EXPECT_TRUE(all.contains("0:99=99 0:100=exit 0:101=1 ")) << all;
    EXPECT_TRUE(all.ends_with("0:200=100")) << all;
}

TEST(Pool, KillsAWorkerWhoseEventDoesNotEnd) {
    const workers::WorkerTask task = [](const workers::Assignment& assignment) {
        activity() = {.seed = assignment.seed, .is_simulating = true};
        while (assignment.seed == 2) {
        }
        while (assignment.seed == 3) ::pause();
        return bytes_of("ok");
    };
    const workers::HangLimits limits{std::chrono::milliseconds(100),
                                     std::chrono::milliseconds(300)};
    workers::Pool pool({{0, 1, 4}}, task, {.jobs = 2, .limits = limits});
    EXPECT_EQ(outcomes(pool), "0:1=ok 0:2=hang 0:3=hang 0:4=ok");
}

const workers::HangLimits impatient{.idle = std::chrono::milliseconds(200)};

TEST(Pool, AcceptsASleepThatDoesNotRepeat) {
    const std::string mark = ::testing::TempDir() + "whitewater.Pool.has_slept";
    std::filesystem::remove(mark);
    const workers::WorkerTask task = [&mark](const workers::Assignment&) {
        activity().is_simulating = true;
        if (std::filesystem::create_directory(mark)) ::pause();
        return bytes_of("ok");
    };
    workers::Pool pool({{0, 1, 1}}, task, {.limits = impatient});
    const workers::Outcome outcome = *pool.next();
    EXPECT_EQ(text_of(outcome), "0:1=ok");
    EXPECT_TRUE(outcome.has_slept);
}

// The worker waits for a program, which is stopped until the seed has been named as slow.
TEST(Pool, DoesNotTakeAStoppedProcessForOneThatSleeps) {
    std::array<int, 2> ends{};
    ASSERT_EQ(::pipe2(ends.data(), O_NONBLOCK), 0);
    const workers::WorkerTask task = [&ends](const workers::Assignment&) {
        activity().is_simulating = true;
        const pid_t program = ::fork();
        if (program == 0) ::_exit(std::raise(SIGSTOP));
        if (::write(ends[1], &program, sizeof program) > 0) ::waitpid(program, nullptr, 0);
        return bytes_of("ok");
    };
    pid_t program = 0;
    const auto go_on = [&](const workers::SlowSeed& slow) {
        EXPECT_EQ(slow.seed, 7U);
        if (program != 0 || ::read(ends[0], &program, sizeof program) > 0) ::kill(program, SIGCONT);
    };
    workers::Pool pool(
        {{0, 7, 7}}, task,
        {.limits = impatient, .report_slow = go_on, .slow_after = std::chrono::seconds(1)});
    const workers::Outcome outcome = *pool.next();
    EXPECT_EQ(text_of(outcome), "0:7=ok");
    EXPECT_FALSE(outcome.has_slept);
    for (const int end : ends) ::close(end);
}

TEST(Pool, GivesEachSeedItsOwnOutput) {
    const workers::WorkerTask task = [](const workers::Assignment& assignment) {
        std::fprintf(assignment.seed == 1 ? stdout : stderr, "seed %d", int(assignment.seed));
        if (assignment.seed == 3) ::_exit(1);
        return Bytes();
    };
    workers::Pool pool({{0, 1, 3}}, task, {.batch = 3});
    EXPECT_EQ(pool.next()->output, "seed 1");
    EXPECT_EQ(pool.next()->output, "seed 2");
    EXPECT_EQ(pool.next()->death->output, "seed 3");
}

TEST(Pool, LeavesOutTheRestOfAScenario) {
    for (const unsigned jobs : {1U, 5U}) {
        workers::Pool pool({{0, 1, 1'000'000'000}, {1, 5, 6}}, last_digit, {.jobs = jobs});
        EXPECT_EQ(text_of(*pool.next()), "0:1=1");
        EXPECT_EQ(text_of(*pool.next()), "0:2=2");
        pool.skip(0);
        EXPECT_EQ(outcomes(pool), "1:5=5 1:6=6");
    }
}

TEST(Pool, AsksItsWorkersToStopAndKillsThoseThatDoNot) {
    const workers::WorkerTask task = [](const workers::Assignment& assignment) {
        activity().is_simulating = true;
        while (!assignment.should_stop() || assignment.seed == 2) ::usleep(100);
        return bytes_of("stopped");
    };
    workers::Pool pool({{0, 1, 2}}, task, {.jobs = 2, .is_interrupted = [] { return true; }});
    EXPECT_EQ(outcomes(pool), "0:1=stopped 0:2=interrupted");
}

// Holds the write end of a pipe in a worker, and kills the process that started this worker.
TEST(Pool, LeavesNoWorkerBehindIfTheMainProcessIsKilled) {
    std::array<int, 2> ends{};
    ASSERT_EQ(::pipe(ends.data()), 0);
    const pid_t main = ::fork();
    if (main == 0) {
        const workers::WorkerTask task = [&](const workers::Assignment&) {
            if (::write(ends[1], "x", 1) == 1) ::pause();
            return Bytes();
        };
        workers::Pool pool({{0, 1, 1}}, task, {});
        pool.next();
        ::_exit(0);
    }
    ::close(ends[1]);
    char byte = 0;
    EXPECT_EQ(::read(ends[0], &byte, 1), 1);  // the worker is running
    ::kill(main, SIGKILL);
    EXPECT_EQ(::read(ends[0], &byte, 1), 0);  // no process has the other end
    ::close(ends[0]);
    ::waitpid(main, nullptr, 0);
}

}  // namespace
}  // namespace whitewater::tools::pool_test
