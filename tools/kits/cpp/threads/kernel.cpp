// The parts of the core that depend on Linux and on x86-64.
#include <asm/prctl.h>
#include <fcntl.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <threads/kernel.hpp>
#include <whitewater/stacks.hpp>

#if !defined(__x86_64__) || !defined(__linux__)
#error "Whitewater simulates threads only on Linux on x86-64"
#endif

// Linux traps no call between ww_call_kernel and ww_end_of_exempt_code. The return from a signal is
// a call, too. The unwinder recognizes a signal's frame by exactly those two instructions.
asm(R"(
    .pushsection .text
ww_call_kernel:
    mov (%rdi), %rax
    mov 16(%rdi), %rsi
    mov 24(%rdi), %rdx
    mov 32(%rdi), %r10
    mov 40(%rdi), %r8
    mov 48(%rdi), %r9
    mov 8(%rdi), %rdi
    syscall
    ret
    nop
ww_return_from_signal:
    movq $15, %rax
    syscall
    nop
ww_end_of_exempt_code:

ww_switch_stacks:
    push %rbp; push %rbx; push %r12; push %r13; push %r14; push %r15
    mov %rsp, (%rdi)
    mov %rsi, %rsp
    pop %r15; pop %r14; pop %r13; pop %r12; pop %rbx; pop %rbp
    xor %eax, %eax
    ret
    .popsection
)");

extern "C" {
long ww_call_kernel(const ww::threads::SystemCall* call);
void ww_return_from_signal();
void ww_end_of_exempt_code();
void ww_switch_stacks(void** from, void* to);
}

ww::internal::OwnFile ww::internal::map_own_file() {
    using threads::call_kernel;
    const long file = call_kernel({SYS_open, {threads::as_argument("/proc/self/exe"), O_RDONLY}});
    const long size = call_kernel({SYS_lseek, {file, 0, SEEK_END}});
    const long address = call_kernel({SYS_mmap, {0, size, PROT_READ, MAP_PRIVATE, file, 0}});
    call_kernel({SYS_close, {file}});
    return {address < 0 ? nullptr : reinterpret_cast<const char*>(address)};
}

namespace ww::threads {

long call_kernel(const SystemCall& call) {
    return ww_call_kernel(&call);
}

void handle_signal(int signal, SignalHandler handler) {
    constexpr unsigned long has_restorer = 0x04000000;  // SA_RESTORER, which glibc hides
    const unsigned long stack = signal == SIGSEGV ? SA_ONSTACK : 0;  // the thread's may be full
    // A handler may stay on its stack for long, while other threads raise the same signal. So the
    // signal must not be blocked meanwhile.
    const struct {
        SignalHandler handler;
        unsigned long flags;
        void (*restorer)();
        unsigned long mask;
    } action{handler, SA_SIGINFO | SA_NODEFER | SA_RESTART | has_restorer | stack,
             ww_return_from_signal, 0};
    call_kernel({SYS_rt_sigaction, {signal, as_argument(&action), 0, sizeof action.mask}});
    const unsigned long only_this = 1UL << (signal - 1);
    call_kernel({SYS_rt_sigprocmask, {SIG_UNBLOCK, as_argument(&only_this), 0, sizeof only_this}});
}

constexpr long set_syscall_user_dispatch = 59;  // older headers lack it

bool trap_system_calls() {
    const long begin = as_argument(&ww_call_kernel), end = as_argument(&ww_end_of_exempt_code);
    return call_kernel({SYS_prctl, {set_syscall_user_dispatch, 1, begin, end - begin}}) == 0;
}

void stop_trapping() {
    call_kernel({SYS_prctl, {set_syscall_user_dispatch, 0}});
}

Context context_of_caller() {
    Context context;
    call_kernel({SYS_arch_prctl, {ARCH_GET_FS, as_argument(&context.thread_pointer)}});
    return context;
}

Context context_after_clone(const SystemCall& clone, const ucontext_t& trapped) {
    // ww_switch_stacks pops six registers, and returns with 0 in rax, as clone() does in the child.
    // glibc has put all else that the child needs on its stack.
    constexpr int registers = 6;
    long* const top = clone.pointer<long>(1) - 1;
    *top = trapped.uc_mcontext.gregs[REG_RIP];
    return {top - registers, clone.arguments[4]};
}

void switch_context(Context& from, const Context& to) {
    constexpr unsigned long has_instruction = 2;  // HWCAP2_FSGSBASE
    static const bool may_set_directly = (getauxval(AT_HWCAP2) & has_instruction) != 0;
    if (may_set_directly)
        asm volatile("wrfsbase %0" : : "r"(to.thread_pointer) : "memory");
    else
        call_kernel({SYS_arch_prctl, {ARCH_SET_FS, to.thread_pointer}});
    ww_switch_stacks(&from.stack_pointer, to.stack_pointer);
}

}  // namespace ww::threads
