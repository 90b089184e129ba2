// Reports why a server can't go on, with the stacks that explain it.
#include <sys/syscall.h>
#include <sys/time.h>

#include <algorithm>
#include <threads/endings.hpp>
#include <threads/pipe.hpp>
#include <threads/scheduler.hpp>
#include <threads/stacks.hpp>
#include <whitewater.hpp>

namespace ww::threads {

namespace {

volatile std::sig_atomic_t seconds_in_event = 0;

[[noreturn]] void end_after_report() {
    if (scheduler().running() != nullptr) scheduler().end_server();
    exit_program();  // it was status() that failed, so the driver can't go on
}

std::string joined(const std::vector<std::string>& stack) {
    std::string text;
    for (const std::string& each : stack) text += (text.empty() ? "" : " < ") + each;
    return text;
}

Thread* owner_of(const pthread_mutex_t* mutex) {
    for (Thread& each : scheduler().threads())
        if (mutex != nullptr && each.id == mutex->__data.__owner) return &each;
    return nullptr;
}

void on_uncaught_exception() {
    const std::type_info* const type = abi::__cxa_current_exception_type();
    if (type == nullptr) crash("terminate", "std::terminate() was called");
    std::string message = "it is no std::exception";
    try {
        throw;  // this unwinds only as far as here, so the stack of the first throw stays
    } catch (const std::exception& error) {
        message = error.what();
    } catch (...) {
    }
    crash(internal::demangled(type->name()).c_str(), message.c_str());
}

void on_fatal_signal(int signal, siginfo_t* /*info*/, void* /*context*/) {
    crash("signal", strsignal(signal));
}

void on_second_of_computing(int /*signal*/, siginfo_t* /*info*/, void* /*context*/) {
    constexpr int longest = 3;
    seconds_in_event = seconds_in_event + 1;
    if (seconds_in_event == longest + 1) crash("endless loop", "a thread never blocks");
}

}  // namespace

void crash(const char* kind, const char* message) {
    constexpr std::size_t most_frames = 32;
    static int attempts = 0;  // with a corrupt heap, naming the functions may crash again
    scheduler().stop_interrupting();
    const auto names =
        ++attempts == 1 ? functions_on_stack(most_frames) : std::vector<std::string>();
    std::vector<const char*> frames(names.size());
    std::transform(names.begin(), names.end(), frames.begin(),
                   [](const std::string& name) { return name.c_str(); });
    if (!names.empty())
        scheduler().harness()->log(scheduler().harness(), ("it fails in " + joined(names)).c_str());
    const ww_crash report{sizeof(ww_crash), kind, message, frames.data(),
                          static_cast<std::uint32_t>(frames.size())};
    scheduler().harness()->crashed(scheduler().harness(), &report);
    end_after_report();
}

void refuse(const char* sentence) {
    scheduler().harness()->unobservable(scheduler().harness(), sentence);
    end_after_report();
}

void check_for_deadlock(const pthread_mutex_t* mutex) {
    std::vector<Thread*> cycle;
    // An earlier check would have ended the run at any other cycle, so this walk ends.
    for (Thread* each = owner_of(mutex); each != scheduler().running();
         each = owner_of(each->wanted_mutex)) {
        if (each == nullptr) return;
        cycle.push_back(each);
    }
    scheduler().stop_interrupting();
    for (Thread* each : cycle) {
        const std::string line = "its owner waits in " + joined(scheduler().stack_of(*each));
        scheduler().harness()->log(scheduler().harness(), line.c_str());
    }
    crash("deadlock", cycle.empty() ? "a thread locks a mutex that it holds"
                                    : "threads wait for each other's mutexes");
}

void watch_for_crashes() {
    std::set_terminate(on_uncaught_exception);
    for (const int signal : {SIGSEGV, SIGBUS, SIGFPE, SIGILL})
        handle_signal(signal, on_fatal_signal);
    handle_signal(SIGPROF, on_second_of_computing);
    const itimerval each_second{{1, 0}, {1, 0}};
    call_kernel({SYS_setitimer, {ITIMER_PROF, as_argument(&each_second)}});
}

void note_progress() {
    seconds_in_event = 0;
}

std::string endless_waits() {
    std::string lines;
    for (Thread& each : scheduler().threads()) {
        if (each.runs_at != never || scheduler().has_ended()) continue;
        if (const std::string stack = joined(scheduler().stack_of(each)); !stack.empty())
            lines += "since " + std::to_string(each.blocked_at / 1'000) + " ms in " + stack + "\n";
    }
    return lines;
}

}  // namespace ww::threads
