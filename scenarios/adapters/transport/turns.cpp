// Switches stacks and thread pointers on x86-64.
#include "scenarios/adapters/transport/turns.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <sys/auxv.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <csignal>
#include <utility>

#include "scenarios/adapters/transport/transport.hpp"

#ifdef __x86_64__

// Saves the running coroutine in `from`, continues the one in `to`, and sets that to null. Go
// expects xmm15 to be zero.
extern "C" void whitewater_switch_stacks(void** from, void** to);
asm(R"(
    .pushsection .text
    .globl whitewater_switch_stacks
    .type whitewater_switch_stacks, @function
whitewater_switch_stacks:
    push %rbp; push %rbx; push %r12; push %r13; push %r14; push %r15
    mov %rsp, (%rdi)
    mov (%rsi), %rsp
    movq $0, (%rsi)
    pop %r15; pop %r14; pop %r13; pop %r12; pop %rbx; pop %rbp
    pxor %xmm15, %xmm15
    ret
    .size whitewater_switch_stacks, . - whitewater_switch_stacks
    .popsection
)");

// A weak symbol whose address is null unless Whitewater was built with a sanitizer.
extern "C" [[gnu::weak]] void sanitizer_function() asm("__sanitizer_print_stack_trace");

namespace whitewater::adapters::turns {

namespace {

// The state of one of the two coroutines: our code, or the program.
struct ExecutionContext {
    void* stack = nullptr;  // its saved stack pointer; null while it runs
    // Both the C library and Go find their thread-local variables through the register FS.
    std::uint64_t thread_pointer = 0;
    std::array<struct sigaction, 32> handlers{};
};

struct alignas(16) SpareStack {
    std::array<std::uint64_t, 65'536> words;
};

ExecutionContext ours, theirs;
SpareStack stack_for_waiting, stack_for_ending, stack_for_program;
std::uint64_t first_instruction = 0;
std::uint64_t* initial_stack = nullptr;
pid_t our_process = 0;
std::atomic<bool> has_started = false;
std::optional<int> end_status;

constexpr int never_started = W_EXITCODE(127, 0);

// These are always inlined. A stack protector reads its canary through the thread pointer, so it
// would abort a function that returns with another pointer than it began with.
[[gnu::always_inline]] inline void set_thread_pointer(std::uint64_t value) {
    asm volatile("wrfsbase %0" : : "r"(value) : "memory");
}

[[gnu::always_inline]] inline std::uint64_t current_thread_pointer() {
    std::uint64_t value = 0;
    asm volatile("rdfsbase %0" : "=r"(value) : : "memory");
    return value;
}

// Switches to our thread pointer, and saves the program's. That can differ each time, because Go
// moves goroutines between threads.
[[gnu::always_inline]] inline void begin_our_turn() {
    theirs.thread_pointer = current_thread_pointer();
    set_thread_pointer(ours.thread_pointer);
}

// Returns a coroutine that calls `function`, which must not return.
void* coroutine_for(void (*function)(), SpareStack& stack) {
    constexpr std::size_t saved_registers = 6;
    std::uint64_t* return_address = &stack.words.back() - 1;
    *return_address = reinterpret_cast<std::uint64_t>(function);
    return return_address - saved_registers;
}

bool is_crash(int signal) {
    return signal == SIGSEGV || signal == SIGBUS || signal == SIGFPE || signal == SIGILL ||
           signal == SIGTRAP || signal == SIGABRT;
}

// Passes a signal to Go's handler, with Go's thread pointer. Go sends itself signals at any time,
// even during our turn, for example to preempt a goroutine. Only a crash of our own code goes to
// our handler.
void route_signal(int signal, siginfo_t* info, void* context) {
    const auto number = static_cast<std::size_t>(signal);
    const std::uint64_t interrupted = current_thread_pointer();
    if (interrupted == ours.thread_pointer && is_crash(signal)) {
        ::sigaction(signal, &ours.handlers[number], nullptr);
        std::raise(signal);
        return;
    }
    if (interrupted == ours.thread_pointer) set_thread_pointer(theirs.thread_pointer);
    theirs.handlers[number].sa_sigaction(signal, info, context);
    set_thread_pointer(interrupted);
}

void note_handlers(ExecutionContext& side) {
    for (std::size_t signal = 1; signal < side.handlers.size(); ++signal)
        ::sigaction(static_cast<int>(signal), nullptr, &side.handlers[signal]);
}

// Installs route_signal() in place of each of Go's handlers. SIGINT, SIGTERM, and SIGHUP keep our
// action instead: a worker ignores Ctrl-C, and Go's handler would end it.
void route_signals() {
    note_handlers(theirs);
    for (std::size_t signal = 1; signal < theirs.handlers.size(); ++signal) {
        struct sigaction action = theirs.handlers[signal];
        if (action.sa_handler == SIG_DFL || action.sa_handler == SIG_IGN) continue;
        action.sa_sigaction = route_signal;
        if (signal == SIGINT || signal == SIGTERM || signal == SIGHUP)
            action = ours.handlers[signal];
        ::sigaction(static_cast<int>(signal), &action, nullptr);
    }
}

// Changes the signal mask, and returns the earlier one. Only its first call needs our thread
// pointer, because the dynamic linker then looks up syscall().
std::uint64_t mask_signals(int how, std::uint64_t mask) {
    std::uint64_t before = 0;
    ::syscall(SYS_rt_sigprocmask, how, &mask, &before, sizeof mask);
    return before;
}

// Runs in the new process, which shares our memory. Does what exec would: resets the signal
// handlers, and jumps to the program's first instruction with its initial stack.
int enter_program(void*) {
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (::getppid() != our_process) return 1;
    ::dup2(::open("/dev/null", O_RDONLY | O_CLOEXEC), STDIN_FILENO);
    for (std::size_t signal = 1; signal < ours.handlers.size(); ++signal)
        if (ours.handlers[signal].sa_handler != SIG_IGN)
            std::signal(static_cast<int>(signal), SIG_DFL);
    asm volatile("mov %0, %%rsp; xor %%ebp, %%ebp; jmp *%1"
                 :
                 : "a"(initial_stack), "c"(first_instruction)
                 : "memory");
    std::unreachable();
}

// Starts the program's process, and returns its status once it has ended. Meanwhile, our code runs
// on the program's thread with this thread's variables, so only syscall() is safe here.
int run_to_its_end() {
    pollfd end{-1, POLLIN, 0};
    const pid_t process =
        ::clone(enter_program, initial_stack, CLONE_VM | CLONE_PIDFD | SIGCHLD, nullptr, &end.fd);
    int status = never_started;
    if (process < 0) return status;
    if (::syscall(SYS_poll, &end, 1, startup_timeout_s * 1'000) == 0 && !has_started)
        ::syscall(SYS_kill, process, SIGKILL);
    while (::syscall(SYS_poll, &end, 1, -1) < 0) {
    }
    ::waitpid(process, &status, 0);
    ::close(end.fd);
    return status;
}

// Waits until the program has ended. If that happened in its own turn, our code continues and sees
// the status. Otherwise our code has died with the program's thread, so this process ends in the
// same way.
void wait_for_program() {
    const int status = run_to_its_end();
    end_status = status;
    if (ours.stack != nullptr) whitewater_switch_stacks(&theirs.stack, &ours.stack);
    if (WIFSIGNALED(status)) {
        std::signal(WTERMSIG(status), SIG_DFL);
        std::raise(WTERMSIG(status));
    }
    ::_exit(WEXITSTATUS(status));
}

}  // namespace

bool is_supported() {
    constexpr std::uint64_t may_set_thread_pointer = 2;  // HWCAP2_FSGSBASE
    std::uint64_t shadow_stack = 0;
    asm volatile("rdsspq %0" : "+r"(shadow_stack));  // does nothing without a shadow stack
    return (::getauxval(AT_HWCAP2) & may_set_thread_pointer) != 0 && shadow_stack == 0 &&
           sanitizer_function == nullptr;
}

// Starts a program in our memory at the address `entry`, with `words` on its stack. Returns when
// the program ends its first turn, or has ended. From then on, our code and the program take turns
// on one thread, so that a call costs no system call. Signals are blocked until the handlers are
// routed.
void start_program(std::uint64_t entry, const std::vector<std::uint64_t>& words) {
    // The words go into the upper half, and the stack grows down from them into the lower half.
    const std::size_t half = stack_for_program.words.size() / 2;
    if (words.size() > half) {
        end_status = never_started;
        return;
    }
    end_status.reset();
    has_started = false;
    first_instruction = entry;
    initial_stack = &stack_for_program.words[half];
    std::ranges::copy(words, initial_stack);
    our_process = ::getpid();
    ours.thread_pointer = current_thread_pointer();
    note_handlers(ours);
    mask_signals(SIG_BLOCK, 0);  // so the dynamic linker finds syscall() now

    void* waiting = coroutine_for(wait_for_program, stack_for_waiting);
    // The program runs now. This call returns when its first turn is over, or when it has ended.
    whitewater_switch_stacks(&ours.stack, &waiting);
    const std::uint64_t mask = mask_signals(SIG_BLOCK, ~std::uint64_t{0});
    begin_our_turn();
    has_started = true;
    if (!end_status) route_signals();
    mask_signals(SIG_SETMASK, mask);
}

void continue_program() {
    set_thread_pointer(theirs.thread_pointer);
    whitewater_switch_stacks(&ours.stack, &theirs.stack);
    begin_our_turn();
}

void end_program() {
    void* ending = coroutine_for([] { ::_exit(0); }, stack_for_ending);
    whitewater_switch_stacks(&ours.stack, &ending);
}

std::optional<int> status_of_program() {
    return end_status;
}

void end_of_turn() {
    whitewater_switch_stacks(&theirs.stack, &ours.stack);
}

}  // namespace whitewater::adapters::turns

#endif
