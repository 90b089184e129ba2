// Keeps the server's handlers and masks, which the real kernel never sees. No signal is ever
// pending: it is handled within the call that sends it, or that call is refused.
#include <sys/signalfd.h>
#include <sys/syscall.h>

#include <cstring>
#include <threads/calls/console.hpp>
#include <threads/calls/machine.hpp>
#include <threads/calls/signals.hpp>
#include <threads/descriptor.hpp>
#include <threads/endings.hpp>

namespace ww::threads {

namespace {

using SignalSet = std::uint64_t;
constexpr int last_signal = 64;

constexpr SignalSet set_with(int signal) {
    return SignalSet{1} << (signal - 1);
}

constexpr SignalSet unblockable = set_with(SIGKILL) | set_with(SIGSTOP);
constexpr SignalSet ignored_by_default =
    set_with(SIGCHLD) | set_with(SIGCONT) | set_with(SIGURG) | set_with(SIGWINCH);
constexpr SignalSet signs_of_crash =
    set_with(SIGSEGV) | set_with(SIGBUS) | set_with(SIGFPE) | set_with(SIGILL) | set_with(SIGTRAP);

std::array<SignalAction, last_signal + 1> signal_actions{};
// A new thread needn't inherit the mask, because the C library sets it when the thread starts.
thread_local SignalSet blocked_signals = 0;
thread_local stack_t signal_stack{nullptr, SS_DISABLE, 0};

bool is_default(int signal) {
    return as_argument(signal_actions[signal].handler) == as_argument(SIG_DFL);
}

bool is_ignored(int signal) {
    if (is_default(signal)) return (ignored_by_default & set_with(signal)) != 0;
    return as_argument(signal_actions[signal].handler) == as_argument(SIG_IGN);
}

bool is_blocked(int signal) {
    return (blocked_signals & set_with(signal)) != 0;
}

void run_handler(int signal) {
    const SignalAction action = signal_actions[signal];
    const SignalSet blocked_before = blocked_signals;
    blocked_signals |= action.mask;
    if ((action.flags & SA_NODEFER) == 0) blocked_signals |= set_with(signal);
    if ((action.flags & SA_RESETHAND) != 0) signal_actions[signal].handler = nullptr;
    siginfo_t details{};
    details.si_signo = signal;
    details.si_pid = process_id;
    ucontext_t registers{};
    const CurrentCall servers_own_code(nullptr);
    action.handler(signal, &details, &registers);
    blocked_signals = blocked_before;
}

// Answers a call that sends a signal to a thread of this server. A fatal signal is reported as a
// crash. Another one runs its handler at once, or is refused if it would have to stay pending.
long send_signal(int signal, int thread) {
    if (signal < 0 || signal > last_signal) return -EINVAL;
    if (signal == 0) return 0;  // it only asks whether the receiver exists
    if (signal == __SIGRTMIN) refuse_function("pthread_cancel", "for a thread that waits");
    if (signal == SIGABRT) give_up("abort", last_printed_line());  // that is usually the reason
    const bool is_crash = is_default(signal) && (signs_of_crash & set_with(signal)) != 0;
    if (is_crash) crash("signal", strsignal(signal));
    // A signal for another thread, or a blocked one, would have to stay pending. Neither crash()
    // nor refuse_call() returns.
    const std::string purpose = "to send signal " + std::to_string(signal);
    if (thread != id_of_running_thread()) refuse_call(purpose + " to another thread");
    if (is_blocked(signal)) refuse_call(purpose + " while that is blocked");
    if (is_ignored(signal)) return 0;
    // A library may send SIGTERM to its main(), which the adapter has replaced.
    if (is_default(signal)) refuse_call(purpose + " without a handler");
    run_handler(signal);
    return 0;
}

class SignalReader final : public Descriptor {
    std::uint32_t readiness() const override { return 0; }
    long check_read(std::size_t size) const override {
        return size < sizeof(signalfd_siginfo) ? -EINVAL : 0;
    }
    // Accepts another set of signals, which changes nothing.
    std::optional<long> answer(const SystemCall& call) override {
        if (call.number != SYS_signalfd4) return std::nullopt;
        return call.integer(0);
    }
};

}  // namespace

long set_signal_action(const SystemCall& call) {
    const int signal = call.integer(0);
    const auto* const wanted = call.pointer<const SignalAction>(1);
    if (signal < 1 || signal > last_signal) return -EINVAL;
    if (wanted != nullptr && (unblockable & set_with(signal)) != 0) return -EINVAL;
    const SignalAction before = signal_actions[signal];
    if (wanted != nullptr) signal_actions[signal] = *wanted;
    if (auto* const old = call.pointer<SignalAction>(2)) *old = before;
    return 0;
}

// Answers sigprocmask(). It changes only the simulated mask, so the kit's own signals still arrive.
long set_signal_mask(const SystemCall& call) {
    // The arguments are (how, new mask, old mask), and either mask may be null.
    const SignalSet before = blocked_signals;
    if (const auto* const given = call.pointer<const SignalSet>(1)) {
        const int how = call.integer(0);
        if (how == SIG_BLOCK)
            blocked_signals |= *given;
        else if (how == SIG_UNBLOCK)
            blocked_signals &= ~*given;
        else if (how == SIG_SETMASK)
            blocked_signals = *given;
        else
            return -EINVAL;
        blocked_signals &= ~unblockable;
    }
    if (auto* const old = call.pointer<SignalSet>(2)) *old = before;
    return 0;
}

long set_signal_stack(const SystemCall& call) {
    const stack_t before = signal_stack;
    if (const auto* const wanted = call.pointer<const stack_t>(0)) signal_stack = *wanted;
    if (auto* const old = call.pointer<stack_t>(1)) *old = before;
    return 0;
}

long make_signal_descriptor(const SystemCall& call) {
    if (has_unknown_flags(call.integer(3))) return -EINVAL;
    if (call.integer(0) != -1) return ask_descriptor<EINVAL>(call);
    return install(std::make_shared<SignalReader>(), call.integer(3));
}

long signal_process(const SystemCall& call) {
    const bool is_own = call.integer(0) == process_id || call.integer(0) == 0;
    return is_own ? send_signal(call.integer(1), id_of_running_thread()) : -ESRCH;
}

long signal_thread(const SystemCall& call) {
    const int receiver = call.integer(1);
    bool exists = receiver == id_of_running_thread();
    for (const Thread& thread : scheduler().threads()) exists |= thread.id == receiver;
    return exists ? send_signal(call.integer(2), receiver) : -ESRCH;
}

// Without a handler, Linux would end the process. But a server ignores SIGPIPE in its main(), which
// the adapter has replaced. So that end would be a false alarm.
void raise_broken_pipe() {
    if (!is_default(SIGPIPE) && !is_ignored(SIGPIPE) && !is_blocked(SIGPIPE)) run_handler(SIGPIPE);
}

}  // namespace ww::threads
