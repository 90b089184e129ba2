// Ctrl-C and SIGTERM end a run with a summary, however they arrive.
#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>

#include "tests/tools/whitewater/support.hpp"

namespace whitewater::tools::interrupt_test {
namespace {

// Runs the command in a process group of its own, and calls `interrupt` with its number once the
// command has printed something. Returns the output and the exit code, or -1 if a signal ended it.
CommandResult interrupted(const Words& words, void (*interrupt)(pid_t)) {
    int ends[2];
    EXPECT_EQ(::pipe(ends), 0);
    const pid_t process = ::fork();
    if (process == 0) {
        ::setpgid(0, 0);
        ::dup2(ends[1], STDOUT_FILENO);
        ::dup2(ends[1], STDERR_FILENO);
        ::close(ends[0]);
        ::close(ends[1]);
        ::_exit(final_exit_code(call_command(run_command, words)));
    }
    ::close(ends[1]);
    CommandResult result;
    char block[4096];
    for (ssize_t size = 0; (size = ::read(ends[0], block, sizeof block)) > 0;) {
        if (result.out.empty()) interrupt(process);
        result.out.append(block, static_cast<std::size_t>(size));
    }
    ::close(ends[0]);
    int status = 0;
    ::waitpid(process, &status, 0);
    result.code = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
    return result;
}

TEST(Interrupt, PrintsASummary) {
    const std::string file = file_of("scenario", lossy_run);
    const auto interrupts = {
        +[](pid_t process) { ::kill(process, SIGINT); },
        +[](pid_t process) { ::kill(process, SIGTERM); },
        +[](pid_t process) { ::kill(-process, SIGINT); },
        +[](pid_t process) {  // as timeout(1) does
            ::kill(process, SIGTERM);
            ::kill(-process, SIGTERM);
        },
    };
    for (const Words& more : {Words{}, Words{"--twice"}})
        for (const auto interrupt : interrupts) {
            Words words = {file, "--seeds", "1..1000000000"};
            words.append_range(more);
            const CommandResult result = interrupted(words, interrupt);
            EXPECT_EQ(result.code, 130) << result.out;
            EXPECT_TRUE(result.out.contains("interrupted; continue with --seeds ")) << result.out;
            EXPECT_TRUE(result.out.contains("\ninterrupted  " + file)) << result.out;
        }
}

}  // namespace
}  // namespace whitewater::tools::interrupt_test
