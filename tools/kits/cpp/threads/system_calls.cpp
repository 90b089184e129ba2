// Simulates the calls that concern threads, time, and chance. It passes on those that are harmless,
// and refuses all others by their number. So nothing can reach a real network.
#include <fcntl.h>
#include <linux/futex.h>
#include <malloc.h>
#include <poll.h>
#include <sched.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/uio.h>

#include <cerrno>
#include <cstring>
#include <string_view>
#include <threads/clocks.hpp>
#include <threads/descriptor.hpp>
#include <threads/endings.hpp>
#include <threads/sockets.hpp>
#include <threads/system_calls.hpp>
#include <threads/waiting.hpp>

namespace ww::threads {

namespace {

// A program may order or hash its objects by their addresses, so those must repeat. Turning off the
// kernel's randomization needs personality(), which many containers forbid. Instead, the heap and
// the stacks get addresses from here on, where the kernel puts nothing by itself.
constexpr long first_address = 0x2000'0000'0000;
long next_address = first_address;

// The line that the server is printing, and the one before. These aren't on the heap, because
// malloc() itself prints before it aborts.
std::array<char, 1024> printed_line{}, previous_line{};
std::size_t printed_size = 0;

long map_memory(SystemCall call) {
    const int flags = call.integer(3);
    if ((flags & (MAP_SHARED | MAP_ANONYMOUS)) == MAP_SHARED && (call.integer(2) & PROT_WRITE) != 0)
        refuse("it maps a file for writing, which isn't simulated");
    if (call.arguments[0] != 0) return call_kernel(call);
    constexpr long alignment = 1 << 16;
    call.arguments[0] = next_address;
    next_address += (call.arguments[1] / alignment + 1) * alignment;
    return call_kernel(call);
}

// Uses up the part of the heap that malloc() got before the trap was set, at a random address.
void leave_random_heap() {
    mallopt(M_ARENA_MAX, 1);
    for (std::size_t size = 4096; size > 0; size -= size > 1024 ? 1024 : 16)
        for (void* volatile block = nullptr; as_argument(block) < first_address;)
            block = std::malloc(size);
}

long print(std::string_view text) {
    for (const char c : text) {
        if (c != '\n' && printed_size + 1 < printed_line.size()) printed_line[printed_size++] = c;
        if (c != '\n') continue;
        printed_line[printed_size] = '\0';
        scheduler().harness()->log(scheduler().harness(), printed_line.data());
        previous_line = printed_line;
        printed_size = 0;
    }
    return static_cast<long>(text.size());
}

long write_to_real_file(const SystemCall& call) {
    if (call.integer(0) != STDOUT_FILENO && call.integer(0) != STDERR_FILENO)
        return call_kernel(call);
    const auto count = static_cast<std::size_t>(call.arguments[2]);
    if (call.number == SYS_write) return print({call.pointer<const char>(1), count});
    long written = 0;
    for (std::size_t i = 0; i < count; ++i) {
        const iovec& part = call.pointer<const iovec>(1)[i];
        written += print({static_cast<const char*>(part.iov_base), part.iov_len});
    }
    return written;
}

long fill_randomly(char* bytes, std::size_t size) {
    for (std::size_t i = 0; i < size; ++i)
        bytes[i] = static_cast<char>(scheduler().draw_for_program());
    return static_cast<long>(size);
}

class RandomDevice final : public Descriptor {
    std::uint32_t readiness() const override { return POLLIN; }
    long read(char* bytes, std::size_t size) override { return fill_randomly(bytes, size); }
};

long open_real_file(const SystemCall& call) {
    const std::string_view path = call.pointer<const char>(1);
    if (path == "/dev/urandom" || path == "/dev/random")
        return install(std::make_shared<RandomDevice>());
    // These files describe the real machine, so a run would depend on it.
    if (path.substr(0, 6) == "/proc/" || path.substr(0, 5) == "/sys/") return -ENOENT;
    if ((call.integer(2) & O_ACCMODE) != O_RDONLY && path != "/dev/null") {
        const std::string warning = "the server writes the real file \"" + std::string(path) +
                                    "\", which no crash touches; if it holds state, use save()";
        scheduler().harness()->warn(scheduler().harness(), warning.c_str());
    }
    return call_kernel(call);
}

long clone_thread(const SystemCall& call, const ucontext_t& trapped) {
    if ((call.arguments[0] & CLONE_THREAD) == 0) refuse("it starts a child process");
    const int id = scheduler().add_thread(context_after_clone(call, trapped), call.pointer<int>(3));
    *call.pointer<int>(2) = id;
    return id;
}

long use_futex(const SystemCall& call) {
    const int operation = call.integer(1) & FUTEX_CMD_MASK;
    int* const word = call.pointer<int>(0);
    if (operation == FUTEX_WAKE || operation == FUTEX_WAKE_BITSET) {
        const long woken = scheduler().wake(word, call.integer(2));
        scheduler().interrupt(nullptr);
        return woken;
    }
    // No mutex has priorities (replaced_functions.cpp), so its bytes only look as if it had.
    if (operation == FUTEX_LOCK_PI || operation == FUTEX_TRYLOCK_PI || operation == FUTEX_UNLOCK_PI)
        crash("corrupt mutex", "its memory was freed or overwritten");
    if (operation != FUTEX_WAIT && operation != FUTEX_WAIT_BITSET)
        refuse("it uses a kind of futex that isn't simulated");
    // A thread may crash within malloc(), and then need that lock for its report. Nobody else will
    // run again, so it may just take the lock.
    if (scheduler().has_ended()) return *word = 0;
    if (*word != call.integer(2)) return -EAGAIN;
    const long clock =
        (call.integer(1) & FUTEX_CLOCK_REALTIME) != 0 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
    const auto* const time = call.pointer<const timespec>(3);
    const Instant deadline =
        operation == FUTEX_WAIT ? instant_after(time) : instant_at(clock, time);
    return scheduler().block(word, deadline) ? 0 : -ETIMEDOUT;
}

long sleep_until(Instant deadline) {
    scheduler().block(nullptr,
                      std::max(deadline, scheduler().now() + 1));  // even sleep(0) takes time
    return 0;
}

std::optional<long> answer_for_thread(const SystemCall& call, const ucontext_t& trapped) {
    switch (call.number) {
        case SYS_clone:
            return clone_thread(call, trapped);
        case SYS_exit:
            scheduler().exit_thread();
        case SYS_futex:
            return use_futex(call);
        case SYS_sched_yield:
            scheduler().interrupt(nullptr, Scheduler::weight_of_retry);
            return 0;
        case SYS_nanosleep:
            return sleep_until(instant_after(call.pointer<const timespec>(0)));
        case SYS_clock_nanosleep:
            return sleep_until((call.integer(1) & TIMER_ABSTIME) != 0
                                   ? instant_at(call.integer(0), call.pointer<const timespec>(2))
                                   : instant_after(call.pointer<const timespec>(2)));
        case SYS_gettid:
            return scheduler().running() == nullptr ? 0 : scheduler().running()->id;
        case SYS_exit_group:
            crash("exit", ("the process exits with " + std::to_string(call.integer(0))).c_str());
        case SYS_tgkill:  // from abort(), which has usually printed the reason
            crash("abort", previous_line.data());
        default:
            return std::nullopt;
    }
}

long fill_with_zeros(void* bytes, std::size_t size) {
    if (bytes != nullptr) std::memset(bytes, 0, size);
    return 0;
}

// Describes a machine that is the same everywhere: it has two processors, and no signals.
std::optional<long> answer_for_machine(const SystemCall& call) {
    constexpr std::size_t size_of_mask = 8, size_of_action = 32;
    switch (call.number) {
        case SYS_clock_gettime:
            *call.pointer<timespec>(1) = reading_of(call.integer(0));
            return 0;
        case SYS_getrandom:
            return fill_randomly(call.pointer<char>(0),
                                 static_cast<std::size_t>(call.arguments[1]));
        case SYS_getpid:
        case SYS_getppid:
            return 1;
        case SYS_sched_getaffinity:
            *call.pointer<std::uint64_t>(2) = 0b11;
            return size_of_mask;
        case SYS_getrusage:
            return fill_with_zeros(call.pointer<void>(1), sizeof(rusage));
        case SYS_rt_sigaction:
            return fill_with_zeros(call.pointer<void>(2), size_of_action);
        case SYS_rt_sigprocmask:
            return fill_with_zeros(call.pointer<void>(2), size_of_mask);
        case SYS_brk:  // this fails, so that malloc() asks for a mapping
        case SYS_set_robust_list:
        case SYS_rseq:
        case SYS_sigaltstack:
        case SYS_prctl:
        case SYS_fsync:
        case SYS_fdatasync:
            return 0;
        case SYS_clone3:  // libraries have another way for each of these
        case SYS_mremap:
        case SYS_statx:
        case SYS_sysinfo:
        case SYS_io_uring_setup:
            return -ENOSYS;
        default:
            return std::nullopt;
    }
}

bool is_harmless(long number) {
    for (const long each :
         {SYS_munmap,     SYS_madvise, SYS_mprotect, SYS_read,       SYS_readv,  SYS_pread64,
          SYS_pwrite64,   SYS_lseek,   SYS_close,    SYS_fcntl,      SYS_ioctl,  SYS_fstat,
          SYS_newfstatat, SYS_access,  SYS_readlink, SYS_getdents64, SYS_getcwd, SYS_ftruncate,
          SYS_mkdir,      SYS_rename,  SYS_unlink,   SYS_prlimit64,  SYS_getuid, SYS_geteuid,
          SYS_getgid,     SYS_getegid})
        if (number == each) return true;
    return false;
}

long answer(const SystemCall& call, const ucontext_t& trapped) {
    // malloc() makes the first two kinds of calls, so their answers must not allocate.
    if (call.number == SYS_mmap) return map_memory(call);
    if (const std::optional<long> result = answer_for_machine(call)) return *result;
    if (const std::optional<long> result = answer_for_thread(call, trapped)) return *result;
    for (const auto each : {answer_for_waiting, answer_for_network, answer_for_descriptor})
        if (const std::optional<long> result = each(call)) return *result;
    if (call.number == SYS_write || call.number == SYS_writev) return write_to_real_file(call);
    if (call.number == SYS_openat) return open_real_file(call);
    if (is_harmless(call.number)) return call_kernel(call);
    // A program may use a socket that it has closed, or that it failed to open.
    if ((call.number >= SYS_connect && call.number <= SYS_getsockopt) ||
        call.number == SYS_accept4 || call.number == SYS_epoll_ctl)
        return -EBADF;
    if (call.number == SYS_vfork || call.number == SYS_fork) refuse("it starts a child process");
    refuse(("it makes the system call " + std::to_string(call.number) + ", which isn't simulated")
               .c_str());
}

void on_system_call(int /*signal*/, siginfo_t* info, void* context) {
    auto& trapped = *static_cast<ucontext_t*>(context);
    greg_t* const registers = trapped.uc_mcontext.gregs;
    const SystemCall call{info->si_syscall,
                          {registers[REG_RDI], registers[REG_RSI], registers[REG_RDX],
                           registers[REG_R10], registers[REG_R8], registers[REG_R9]}};
    registers[REG_RAX] = answer(call, trapped);
}

}  // namespace

bool simulate_system_calls() {
    handle_signal(SIGSYS, on_system_call);
    if (!trap_system_calls()) return false;
    leave_random_heap();
    return true;
}

}  // namespace ww::threads
