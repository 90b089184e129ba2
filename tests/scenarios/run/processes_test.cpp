// Other programs get the right streams, and their failures are reported.
#include "scenarios/run/real_files/processes.hpp"

#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>

namespace whitewater::scenarios::processes_test {
namespace {

TEST(Processes, ACommandHasAnOutputOnlyIfItSucceeds) {
    EXPECT_EQ(output_of_command("head -c 10000 /dev/zero"), std::string(10'000, '\0'));
    EXPECT_EQ(output_of_command("echo half; exit 3"), std::nullopt);
}

TEST(Processes, ADetachedProgramHasItsOwnSessionAndOnlyItsStreams) {
    std::array<int, 2> ends{};
    ASSERT_EQ(::pipe(ends.data()), 0);
    const char* const script = "cat; echo out; test -e /proc/self/fd/$0 || echo closed >&2";
    const auto process = start_detached({"/bin/sh", "-c", script, std::to_string(ends[1])},
                                        {.output = ends[1]}, environ);
    ::close(ends[1]);
    ASSERT_TRUE(process);
    EXPECT_EQ(::getsid(*process), *process);
    ASSERT_EQ(::waitpid(*process, nullptr, 0), *process);
    std::array<char, 100> output{};
    EXPECT_GT(::read(ends[0], output.data(), output.size() - 1), 0);
    EXPECT_STREQ(output.data(), "out\nclosed\n");
    ::close(ends[0]);
}

TEST(Processes, AMissingProgramIsAnError) {
    EXPECT_EQ(start_detached({"/no/such/program"}, {}, environ).error_or(0), ENOENT);
}

}  // namespace
}  // namespace whitewater::scenarios::processes_test
