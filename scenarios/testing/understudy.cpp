// Forks the copy, and installs the signal handlers that wake it.
#include "scenarios/testing/understudy.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <new>
#include <ranges>
#include <string_view>
#include <utility>

#include "scenarios/adapters/transport/process_tree.hpp"
#include "scenarios/workers/worker.hpp"
#include "sim/base/check.hpp"

namespace whitewater::test::detail {

namespace {

constexpr std::array fatal_signals{SIGSEGV, SIGBUS, SIGABRT, SIGFPE, SIGILL};

const Understudy* current_understudy = nullptr;
std::array<struct sigaction, fatal_signals.size()> earlier_actions;

// Returns the text up to a zero byte. Ends the process if the pipe closes before that.
std::string await_steps(int pipe) {
    FILE* const stream = ::fdopen(pipe, "r");
    std::string steps;
    for (int byte = std::fgetc(stream); byte != 0; byte = std::fgetc(stream)) {
        if (byte == EOF) ::_exit(0);
        steps += static_cast<char>(byte);
    }
    std::fclose(stream);
    return steps;
}

// Waits for the original's last steps. If it hangs, this makes its thread crash.
FatalRun await_fatal_run(int pipe, pid_t original, pid_t thread) {
    constexpr int interval_ms = 100;
    workers::HangWatch watch;
    pollfd news{pipe, POLLIN, 0};
    while (::poll(&news, 1, interval_ms) <= 0)
        if (watch.hang(original, activity(), {})) {
            const Time hung_at = activity().now;
            ::tgkill(original, thread, SIGABRT);
            return {await_steps(pipe), hung_at};
        }
    return {await_steps(pipe)};
}

// Lets the copy see what the original is doing.
void share_new_activity() {
    static void* const memory = ::mmap(nullptr, sizeof(Activity), PROT_READ | PROT_WRITE,
                                       MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    CHECK(memory != MAP_FAILED, "there is no memory to share");
    share_activity(*new (memory) Activity);
}

// Returns the exit code of a child, or 1 if it has none.
int exit_code_of(pid_t child) {
    int status = -1;
    while (::waitpid(child, &status, 0) < 0 && errno == EINTR) {
    }
    return WIFEXITED(status) ? WEXITSTATUS(status) : 1;
}

void restore_earlier_actions() {
    for (const auto& [number, earlier] : std::views::zip(fatal_signals, earlier_actions))
        ::sigaction(number, &earlier, nullptr);
}

std::optional<int> hand_over_once() {
    const Understudy* const understudy = std::exchange(current_understudy, nullptr);
    return understudy == nullptr ? std::nullopt : understudy->hand_over();
}

void on_exit_call() {
    if (const std::optional<int> code = hand_over_once()) ::_exit(*code);
}

void on_fatal_signal(int signal, siginfo_t* info, void* /*context*/) {
    const std::optional<int> code = hand_over_once();
    restore_earlier_actions();
    struct sigaction earlier{};
    ::sigaction(signal, nullptr, &earlier);
    if (code && earlier.sa_handler == SIG_DFL) ::_exit(*code);
    // A faulty instruction runs again by itself, so a sanitizer's handler gets its address.
    const bool was_sent = info->si_code <= 0;
    if (was_sent) ::raise(signal);
}

// Gives the handler a stack of its own, because the Raft may have used up the usual one.
void provide_signal_stack() {
    static std::array<char, 65'536> memory;
    stack_t stack{};
    ::sigaltstack(nullptr, &stack);
    if ((stack.ss_flags & SS_DISABLE) == 0) return;
    stack = {};
    stack.ss_sp = memory.data();
    stack.ss_size = memory.size();
    ::sigaltstack(&stack, nullptr);
}

}  // namespace

Understudy::Understudy(const std::string& steps, const SearchIdentity& search)
    : steps_(steps), original_(::getpid()), fatal_run_(run_before_restart(search.key)) {
    std::array<int, 2> ends{};
    if (fatal_run_ || ::pipe2(ends.data(), O_CLOEXEC) != 0) return;
    const bool has_threads = adapters::threads_of(original_).size() > 1;
    const pid_t thread = ::gettid();
    share_new_activity();
    std::fflush(nullptr);  // or the copy would print the same text again
    copy_ = ::fork();
    if (copy_ == 0) {
        ::prctl(PR_SET_PDEATHSIG, SIGKILL);
        ::close(ends[1]);
        fatal_run_ = await_fatal_run(ends[0], original_, thread);
        if (has_threads) restart_program(search, *fatal_run_);
        return;
    }
    ::close(ends[0]);
    pipe_ = ends[1];
    if (copy_ < 0) return;

    [[maybe_unused]] static const int at_exit = std::atexit(on_exit_call);
    provide_signal_stack();
    current_understudy = this;
    struct sigaction action{};
    action.sa_sigaction = on_fatal_signal;
    action.sa_flags = SA_SIGINFO | SA_ONSTACK;
    for (auto&& [number, earlier] : std::views::zip(fatal_signals, earlier_actions))
        ::sigaction(number, &action, &earlier);
}

Understudy::~Understudy() {
    if (copy_ > 0) {
        restore_earlier_actions();
        current_understudy = nullptr;
        ::kill(copy_, SIGKILL);
        exit_code_of(copy_);
    }
    if (pipe_ >= 0) ::close(pipe_);
}

std::optional<int> Understudy::hand_over() const {
    if (::getpid() != original_) return std::nullopt;
    for (std::string_view rest(steps_.c_str(), steps_.size() + 1); !rest.empty();) {
        const ssize_t written = ::write(pipe_, rest.data(), rest.size());
        if (written <= 0) return std::nullopt;
        rest.remove_prefix(static_cast<std::size_t>(written));
    }
    return exit_code_of(copy_);
}

}  // namespace whitewater::test::detail
