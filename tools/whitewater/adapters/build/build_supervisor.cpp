// Waits for a shell or a signal, and ends the shell's descendants after a signal.
//
// All of them stay in Whitewater's process group, so that SIGKILL for that group ends them, too.
#include "tools/whitewater/adapters/build/build_supervisor.hpp"

#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <cstdlib>

#include "scenarios/adapters/transport/process_tree.hpp"

namespace whitewater::tools {

namespace {

// Returns SIGCHLD, and the signals that end a build. After `nohup`, SIGHUP isn't one of them.
sigset_t signals_to_await() {
    sigset_t signals;
    ::sigemptyset(&signals);
    for (const int signal : {SIGCHLD, SIGTERM}) ::sigaddset(&signals, signal);
    for (const int signal : {SIGINT, SIGHUP})
        if (std::signal(signal, SIG_IGN) != SIG_IGN) {
            std::signal(signal, SIG_DFL);
            ::sigaddset(&signals, signal);
        }
    return signals;
}

void signal_descendants(int signal) {
    for (const pid_t process : programs::descendants_of(::getpid()).processes)
        ::kill(process, signal);
}

// SIGTERM lets `make` remove a half-written file. SIGKILL follows for the processes that ignore it,
// or that have started since. One that runs under `sudo` may survive both, so the wait is limited.
void end_descendants() {
    using namespace std::chrono_literals;
    const auto start = std::chrono::steady_clock::now();
    const auto elapsed = [start] { return std::chrono::steady_clock::now() - start; };
    signal_descendants(SIGTERM);
    // waitpid() fails once no child is left.
    for (pid_t ended = 0; ended >= 0 && elapsed() < 1500ms;
         ended = ::waitpid(-1, nullptr, WNOHANG)) {
        if (ended == 0) ::usleep(10'000);
        if (elapsed() > 1s) signal_descendants(SIGKILL);
    }
}

[[noreturn]] void become_shell(const std::string& script, int output) {
    ::dup2(output, STDOUT_FILENO);
    ::dup2(output, STDERR_FILENO);
    ::execl("/bin/sh", "sh", "-c", script.c_str(), nullptr);
    constexpr int command_not_found = 127;  // a shell's exit code for that
    ::_exit(command_not_found);
}

// Runs the script, and returns true if it has succeeded.
bool supervise(const std::string& script, int output, pid_t whitewater) {
    const sigset_t awaited = signals_to_await();
    sigset_t usual;
    ::sigprocmask(SIG_BLOCK, &awaited, &usual);
    // Ctrl-C ends the shell of `cc a.c & wait`, but not its compiler, which then becomes our child.
    ::prctl(PR_SET_CHILD_SUBREAPER, 1);
    ::prctl(PR_SET_PDEATHSIG, SIGTERM);
    if (::getppid() != whitewater) return false;  // it was killed before that request
    const pid_t shell = ::fork();
    if (shell < 0) return false;
    if (shell == 0) {
        ::sigprocmask(SIG_SETMASK, &usual, nullptr);
        become_shell(script, output);
    }
    for (int signal = 0; ::sigwait(&awaited, &signal) == 0 && signal == SIGCHLD;) {
        int status = 0;
        while (const pid_t ended = ::waitpid(-1, &status, WNOHANG))
            if (ended == shell || ended < 0) return ended == shell && status == 0;
    }
    end_descendants();
    return false;
}

}  // namespace

pid_t start_supervised(const std::string& script, int output) {
    const pid_t whitewater = ::getpid();
    const pid_t supervisor = ::fork();
    if (supervisor == 0)
        ::_exit(supervise(script, output, whitewater) ? EXIT_SUCCESS : EXIT_FAILURE);
    return supervisor;
}

}  // namespace whitewater::tools
