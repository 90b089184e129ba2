// Traps the system calls of an adapter without THREADS, and refuses those that would escape.
//
// The linker redirects only the calls that it sees, and not those of syscall(), a shared library,
// or a child. The adapter lies in Whitewater's own process, or in that of a user's tests. That
// process later starts compilers and programs, which would inherit a seccomp filter. So this uses
// Syscall User Dispatch, which no child inherits, and which one byte in memory switches on and off.
// It is on only while the adapter's code is on the stack.
#include <pthread.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <ucontext.h>
#include <unistd.h>

#include <cerrno>
#include <csetjmp>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <optional>
#include <whitewater/guard.hpp>
#include <whitewater/stacks.hpp>

// The runtime of each sanitizer has it.
[[gnu::weak, gnu::visibility("default")]] void function_of_sanitizer() asm(
    "__sanitizer_set_report_path");

namespace ww::internal {

namespace {

// The kernel reads this before each system call of the thread: 1 traps the call, and 0 lets it
// pass.
thread_local volatile char is_trapping = 0;

// Sets `is_trapping` during its lifetime.
class Trapping {
  public:
    enum State : char { off, on };
    explicit Trapping(State state) : before_(is_trapping) { is_trapping = state; }
    Trapping(const Trapping&) = delete;
    Trapping& operator=(const Trapping&) = delete;
    ~Trapping() { is_trapping = before_; }

  private:
    char before_;
};

struct GuardedCall;
thread_local GuardedCall* guarded_call = nullptr;

// Calls can be nested, because ww_harness.report() calls status().
struct GuardedCall {
    explicit GuardedCall(ww_harness* given) : harness(given) { guarded_call = this; }
    GuardedCall(const GuardedCall&) = delete;
    GuardedCall& operator=(const GuardedCall&) = delete;
    ~GuardedCall() { guarded_call = outer; }

    ww_harness* harness;
    GuardedCall* outer = guarded_call;
    int refusals = 0;
    sigjmp_buf exit{};
};

std::string sentence_for(Act act, const char* function) {
    constexpr std::size_t most_frames = 4;
    std::string place = std::string(" with ") + function + "()";
    const Stack stack = functions_on_stack(most_frames);
    if (!stack.empty()) place += " in " + joined(stack);
    const std::string advice = "; add THREADS to whitewater_add_adapter in CMakeLists.txt";
    if (act == Act::socket) return "it opens a socket" + place + advice;
    if (act == Act::thread) return "it starts a thread" + place + advice;
    return "it starts a child process" + place + ", which isn't simulated";
}

}  // namespace

void call_guarded(ww_harness* harness, const std::function<void()>& call) {
    GuardedCall current(harness);
    const Trapping trapping(Trapping::on);
    if (sigsetjmp(current.exit, 0) == 0) call();
}

void refuse_call(Act act, const char* function) {
    if (guarded_call == nullptr) return;
    // A library may try a few addresses. One that tries until it succeeds would look like a hang.
    constexpr int most_refusals = 100;
    ++guarded_call->refusals;
    if (guarded_call->refusals > most_refusals) abandon_refused_call();
    if (guarded_call->refusals > 1) return;
    ww_harness* const harness = guarded_call->harness;
    if (harness != nullptr) harness->unobservable(harness, sentence_for(act, function).c_str());
}

void abandon_refused_call() {
    if (guarded_call == nullptr || guarded_call->refusals == 0) return;
    siglongjmp(guarded_call->exit, 1);
}

#if defined(__x86_64__) && defined(__GLIBC__)

namespace {

// The registers of a trapped call.
struct TrappedCall {
    long number;
    ucontext_t& context;

    long argument(std::size_t position) const {
        constexpr int registers[] = {REG_RDI, REG_RSI, REG_RDX, REG_R10, REG_R8, REG_R9};
        return context.uc_mcontext.gregs[registers[position]];
    }
};

// The kernel's own forms of sigset_t and sigaction.
using SignalMask = std::uint64_t;
struct KernelSignalAction {
    void* handler;
    unsigned long flags;
    void* restorer;
    SignalMask mask;
};

// The kernel kills a process that has blocked this signal when a call is trapped.
constexpr SignalMask bit_of_trap = SignalMask{1} << (SIGSYS - 1);

long refuse(Act act, const char* function) {
    refuse_call(act, function);
    return -EACCES;
}

// Refuses a trapped clone(), and returns its error. The refusal names the caller's functions, but
// the C library's clone() ends all stacks at its system call, because the child starts there. It
// has pushed nothing, so this changes the registers for a moment as if clone() had returned.
long refuse_clone(const TrappedCall& call) {
    constexpr std::uintptr_t size_of_clone = 64;
    greg_t& instruction = call.context.uc_mcontext.gregs[REG_RIP];
    greg_t& stack = call.context.uc_mcontext.gregs[REG_RSP];
    const greg_t trapped_instruction = instruction;
    const greg_t trapped_stack = stack;
    const auto offset = static_cast<std::uintptr_t>(instruction - reinterpret_cast<greg_t>(&clone));
    // Pop the return address only if the call came from the C library's clone(), and not, for
    // example, from syscall(). An address before clone() wraps around to a huge offset.
    if (offset < size_of_clone) {
        instruction = *reinterpret_cast<const greg_t*>(stack);
        stack += sizeof(greg_t);
    }
    const bool is_thread = (call.argument(0) & CLONE_THREAD) != 0;
    const long error = refuse(is_thread ? Act::thread : Act::child, "clone");
    instruction = trapped_instruction;
    stack = trapped_stack;
    return error;
}

// Returns the error of a call that must not reach the kernel, or nullopt for any other.
std::optional<long> error_for(const TrappedCall& call) {
    switch (call.number) {
        case SYS_socket:
            // The C library asks the kernel for the interfaces, and tries local services before it
            // reads files such as /etc/passwd. It can do without those services.
            if (call.argument(0) == AF_NETLINK) return std::nullopt;
            if (call.argument(0) == AF_UNIX) return -EAFNOSUPPORT;
            return refuse(Act::socket, "socket");
        case SYS_connect:  // a global constructor may have opened the socket
            return refuse(Act::socket, "connect");
        case SYS_listen:
            return refuse(Act::socket, "listen");
        case SYS_clone:
            return refuse_clone(call);
        case SYS_fork:
            return refuse(Act::child, "fork");
        case SYS_vfork:
            return refuse(Act::child, "vfork");
        case SYS_execve:
        case SYS_execveat:
            return refuse(Act::child, "execve");
        case SYS_clone3:          // the C library then tries clone()
        case SYS_io_uring_setup:  // a ring could open sockets without a call
            return -ENOSYS;
        default:
            return std::nullopt;
    }
}

// Makes a trapped call for the adapter, and returns its result as the kernel would. It keeps the
// adapter from handling or blocking SIGSYS, because the trap depends on that signal.
long pass_on(const TrappedCall& call) {
    // For sigaction(), the second argument points to the new action. That belongs to the adapter,
    // so SIGSYS is removed from the mask of a copy.
    long second = call.argument(1);
    KernelSignalAction action{};
    if (call.number == SYS_rt_sigaction && second != 0) {
        if (call.argument(0) == SIGSYS) return 0;  // a library may want all signals for its log
        std::memcpy(&action, reinterpret_cast<const void*>(second), sizeof action);
        action.mask &= ~bit_of_trap;
        second = reinterpret_cast<long>(&action);
    }
    const long result = syscall(call.number, call.argument(0), second, call.argument(2),
                                call.argument(3), call.argument(4), call.argument(5));
    if (result == -1) return -errno;
    if (call.number == SYS_rt_sigprocmask) {
        // The return from this handler restores the mask of the context, which would undo the call.
        sigset_t& restored = call.context.uc_sigmask;
        syscall(SYS_rt_sigprocmask, SIG_BLOCK, nullptr, &restored, sizeof(SignalMask));
        sigdelset(&restored, SIGSYS);
    }
    return result;
}

// A failed assertion must have the same stack with and without the guard, because its ID names a
// function. So a call that raises a signal can't be made within this handler, and neither can one
// that concerns the handler's own stack. The guard is then off until the adapter returns.
bool needs_own_stack(long number) {
    return number == SYS_tgkill || number == SYS_rt_sigreturn || number == SYS_sigaltstack;
}

bool ends_or_sleeps(long number) {
    return number == SYS_tgkill || number == SYS_exit_group || number == SYS_clock_nanosleep;
}

// Handles SIGSYS, which the kernel raises instead of making a system call of the adapter. Refuses
// the call or makes it, and puts the result into RAX, where the adapter expects it. For a call that
// can't be made here, it steps back to the instruction, which then runs again without the trap.
void on_trapped_call(int /*signal*/, siginfo_t* info, void* context) {
    is_trapping = Trapping::off;  // or this handler's own calls would be trapped, too
    const TrappedCall call{info->si_syscall, *static_cast<ucontext_t*>(context)};
    greg_t* const registers = call.context.uc_mcontext.gregs;
    // After a refusal, a library may abort, exit, or sleep before it retries, which would look like
    // its own crash or hang. Without an earlier refusal, abandon_refused_call() just returns.
    if (ends_or_sleeps(call.number)) abandon_refused_call();
    if (needs_own_stack(call.number)) {
        constexpr greg_t size_of_instruction = 2;  // of `syscall`
        registers[REG_RAX] = call.number;
        registers[REG_RIP] -= size_of_instruction;
        return;
    }
    const int error_before = errno;
    const std::optional<long> error = error_for(call);
    registers[REG_RAX] = error ? *error : pass_on(call);
    errno = error_before;
    is_trapping = Trapping::on;
}

// Returns true under a debugger, Valgrind, or a sanitizer, where the guard must stay off. A
// debugger would stop at each trap. Valgrind makes calls of its own on the adapter's thread, and a
// sanitizer starts a program to name the functions in its report.
bool is_under_tool() {
    if (function_of_sanitizer != nullptr) return true;
    const char* const preloaded = std::getenv("LD_PRELOAD");
    if (preloaded != nullptr && std::strstr(preloaded, "vgpreload") != nullptr) return true;
    std::FILE* const status = std::fopen("/proc/self/status", "re");
    if (status == nullptr) return false;
    char text[1024]{};
    const std::size_t size = std::fread(text, 1, sizeof text - 1, status);
    std::fclose(status);
    return size > 0 && std::strstr(text, "TracerPid:\t0\n") == nullptr;
}

// fork() holds the locks of malloc() when it is trapped, so its refusal must be worded before.
void refuse_fork() {
    if (is_trapping != Trapping::off) refuse_call(Act::child, "fork");
}

}  // namespace

// Installs the handler of SIGSYS, and tells the kernel to trap this thread's system calls whenever
// `is_trapping` is set. Each start of a server does this again, for two reasons. A worker is a
// fork, which has lost the trap. And a change and its base are two shared objects in one process,
// each with its own handler and its own `is_trapping`.
void prepare_guard() {
    static const bool is_unwanted = is_under_tool();
    if (is_unwanted) return;
    // This is static so that only the first start registers the function. A fork inherits it.
    [[maybe_unused]] static const int registered = pthread_atfork(refuse_fork, nullptr, nullptr);

    struct sigaction action{};
    action.sa_sigaction = on_trapped_call;
    action.sa_flags = SA_SIGINFO | SA_NODEFER;
    sigaction(SIGSYS, &action, nullptr);
    syscall(SYS_rt_sigprocmask, SIG_UNBLOCK, &bit_of_trap, nullptr, sizeof bit_of_trap);

    // The return from a handler is a system call, too. The C library makes it in a function of its
    // own, which must be exempt.
    constexpr unsigned long size_of_restorer = 16;
    constexpr int set_syscall_user_dispatch = 59;  // older headers lack it
    constexpr unsigned long enable = 1;
    sigaction(SIGSYS, nullptr, &action);  // fills in `sa_restorer`, the address of that function
    prctl(set_syscall_user_dispatch, enable, action.sa_restorer, size_of_restorer, &is_trapping);
}

#else

void prepare_guard() {}

#endif

}  // namespace ww::internal
