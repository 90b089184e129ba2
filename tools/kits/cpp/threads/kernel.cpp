// The parts of the core that depend on Linux and on x86-64.
#include <asm/prctl.h>
#include <elf.h>
#include <fcntl.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <climits>
#include <cstring>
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

namespace {

// Overwrites the beginning of a function with "mov $target, %eax; jmp *%rax". A longer jump might
// not fit. The address has 32 bits because the program is linked with -no-pie.
void write_jump(char* function, FastCall target) {
    const auto address = static_cast<std::uint32_t>(as_argument(target));
    if (address != as_argument(target)) return;
    unsigned char code[] = {0xb8, 0, 0, 0, 0, 0xff, 0xe0};
    std::memcpy(&code[1], &address, sizeof address);
    std::memcpy(function, code, sizeof code);
}

}  // namespace

long call_kernel(const SystemCall& call) {
    return ww_call_kernel(&call);
}

std::string KernelDescriptor::target() const {
    std::string found(PATH_MAX, '\0');
    const long size = call_kernel(
        {SYS_readlink, {as_argument(path().c_str()), as_argument(found.data()), PATH_MAX}});
    found.resize(size < 0 ? 0 : static_cast<std::size_t>(size));
    return found;
}

KernelDescriptor::~KernelDescriptor() {
    if (number_ >= 0) call_kernel({SYS_close, {number_}});
}

void handle_signal(int signal, SignalHandler handler) {
    constexpr unsigned long has_restorer = 0x04000000;  // SA_RESTORER, which glibc hides
    const unsigned long stack = signal == SIGSEGV ? SA_ONSTACK : 0;  // the thread's may be full
    // A handler may stay on its stack for long, while other threads raise the same signal. So the
    // signal must not be blocked meanwhile.
    const unsigned long flags = SA_SIGINFO | SA_NODEFER | SA_RESTART | has_restorer | stack;
    const SignalAction action{handler, flags, ww_return_from_signal, 0};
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

// Finds the function in the symbols of the vDSO, the code that the kernel maps into each process,
// and overwrites it with a jump. Such a function reads the real clock without a system call, so no
// trap would see it. Does nothing if the kernel forbids the change.
void replace_fast_call(std::string_view name, FastCall replacement) {
    auto* const image = reinterpret_cast<char*>(getauxval(AT_SYSINFO_EHDR));
    if (image == nullptr) return;
    const auto& header = *reinterpret_cast<const Elf64_Ehdr*>(image);
    const auto* const sections = reinterpret_cast<const Elf64_Shdr*>(image + header.e_shoff);
    // The table of sections lies behind the code, so this size covers all the functions.
    const long size = as_argument(sections + header.e_shnum) - as_argument(image);
    constexpr long everything = PROT_READ | PROT_WRITE | PROT_EXEC;
    if (call_kernel({SYS_mprotect, {as_argument(image), size, everything}}) != 0) return;
    for (const Elf64_Shdr* table = sections; table != sections + header.e_shnum; ++table) {
        if (table->sh_type != SHT_DYNSYM) continue;
        const auto* const symbols = reinterpret_cast<const Elf64_Sym*>(image + table->sh_offset);
        // `sh_link` is the number of the section that holds the symbols' names.
        const char* const names = image + sections[table->sh_link].sh_offset;
        for (std::size_t i = 0; i < table->sh_size / sizeof *symbols; ++i)
            if (name == names + symbols[i].st_name)
                write_jump(image + symbols[i].st_value, replacement);
    }
}

Context context_of_caller() {
    Context context;
    call_kernel({SYS_arch_prctl, {ARCH_GET_FS, as_argument(&context.thread_pointer)}});
    return context;
}

Context context_after_clone(const SystemCall& clone) {
    // ww_switch_stacks pops six registers, and returns with 0 in rax, as clone() does in the child.
    // glibc has put all else that the child needs on its stack.
    constexpr int registers = 6;
    long* const top = clone.pointer<long>(1) - 1;
    *top = clone.trapped->uc_mcontext.gregs[REG_RIP];
    return {top - registers, clone.arguments[4]};
}

// The C library describes no frame for this instruction, because the child mustn't unwind from it.
// But the return address is on top of the stack, so this makes it look as if clone() had returned.
void reveal_caller_of_clone(const SystemCall& clone) {
    greg_t* const registers = clone.trapped->uc_mcontext.gregs;
    registers[REG_RIP] = *reinterpret_cast<const greg_t*>(registers[REG_RSP]);
    registers[REG_RSP] += sizeof(greg_t);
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
