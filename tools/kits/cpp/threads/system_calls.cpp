// Lists the system calls that the kit answers. It refuses every other by its name, so nothing can
// reach a real network.
//
// A call that is listed behaves as on Linux, or refuses the arguments that it doesn't simulate.
// calls/differences.txt has each exception with its reason.
#include <sys/syscall.h>

#include <threads/calls/clocks.hpp>
#include <threads/calls/console.hpp>
#include <threads/calls/copies.hpp>
#include <threads/calls/counters.hpp>
#include <threads/calls/machine.hpp>
#include <threads/calls/paths.hpp>
#include <threads/calls/pipes.hpp>
#include <threads/calls/signals.hpp>
#include <threads/calls/threading.hpp>
#include <threads/calls/transfers.hpp>
#include <threads/descriptor.hpp>
#include <threads/endings.hpp>
#include <threads/sockets.hpp>
#include <threads/system_calls.hpp>
#include <threads/waiting.hpp>

namespace ww::threads {

namespace {

using CallAnswer = long (*)(const SystemCall&);

struct CallRow {
    long number;
    CallAnswer answer;
};

template <long result>
long always(const SystemCall& /*call*/) {
    return result;
}

long tell_thread_id(const SystemCall& /*call*/) {
    return id_of_running_thread();
}

long end_process(const SystemCall& call) {
    give_up("exit", ("the process exits with " + std::to_string(call.integer(0))).c_str());
}

long refuse_child(const SystemCall& /*call*/) {
    refuse_call("to start a child process");
}

constexpr CallRow call_table[] = {
    // Threads
    {SYS_clone, clone_thread},
    {SYS_exit, end_thread},
    {SYS_futex, use_futex},
    {SYS_set_robust_list, note_robust_list},
    {SYS_rseq, always<0>},
    {SYS_sched_yield, yield_thread},
    {SYS_gettid, tell_thread_id},
    {SYS_prctl, control_process},

    // Clocks
    {SYS_clock_gettime, read_clock},
    {SYS_gettimeofday, read_time_of_day},
    {SYS_time, read_seconds},
    {SYS_nanosleep, sleep_for_duration},
    {SYS_clock_nanosleep, sleep_on_clock},

    // Signals
    {SYS_rt_sigaction, set_signal_action},
    {SYS_rt_sigprocmask, set_signal_mask},
    {SYS_sigaltstack, set_signal_stack},
    {SYS_signalfd4, make_signal_descriptor},
    {SYS_kill, signal_process},
    {SYS_tgkill, signal_thread},

    // All descriptors
    {SYS_read, read_from_descriptor},
    {SYS_readv, read_from_descriptor},
    {SYS_write, write_to_descriptor},
    {SYS_writev, write_to_descriptor},
    {SYS_close, close_descriptor},
    {SYS_dup, duplicate_descriptor},
    {SYS_fcntl, control_descriptor},
    {SYS_ioctl, control_device},
    {SYS_fstat, describe_descriptor},

    // Waiting, and the descriptors that end a wait
    {SYS_poll, poll_for_milliseconds},
    {SYS_ppoll, poll_for_duration},
    {SYS_pselect6, wait_in_select},
    {SYS_pause, wait_forever},
    {SYS_epoll_create, make_epoll},
    {SYS_epoll_create1, make_epoll},
    {SYS_epoll_ctl, ask_descriptor<EINVAL>},
    {SYS_epoll_wait, ask_descriptor<EINVAL>},
    {SYS_epoll_pwait, ask_descriptor<EINVAL>},
    {SYS_eventfd2, make_event_counter},
    {SYS_timerfd_create, make_timer},
    {SYS_timerfd_settime, ask_descriptor<EINVAL>},
    {SYS_timerfd_gettime, ask_descriptor<EINVAL>},
    {SYS_pipe, make_pipe},
    {SYS_pipe2, make_pipe},

    // Sockets
    {SYS_socket, make_socket},
    {SYS_socketpair, make_pair_of_sockets},
    {SYS_bind, ask_descriptor<ENOTSOCK>},
    {SYS_listen, ask_descriptor<ENOTSOCK>},
    {SYS_accept, ask_descriptor<ENOTSOCK>},
    {SYS_accept4, ask_descriptor<ENOTSOCK>},
    {SYS_connect, ask_descriptor<ENOTSOCK>},
    {SYS_shutdown, ask_descriptor<ENOTSOCK>},
    {SYS_getsockname, ask_descriptor<ENOTSOCK>},
    {SYS_getpeername, ask_descriptor<ENOTSOCK>},
    {SYS_setsockopt, ask_descriptor<ENOTSOCK>},
    {SYS_getsockopt, ask_descriptor<ENOTSOCK>},
    {SYS_recvfrom, read_from_descriptor},
    {SYS_recvmsg, read_from_descriptor},
    {SYS_sendto, write_to_descriptor},
    {SYS_sendmsg, write_to_descriptor},

    // Files by their paths
    {SYS_openat, open_path},
    {SYS_newfstatat, describe_path},
    {SYS_mkdirat, make_folder},
    {SYS_unlinkat, remove_path},
    {SYS_renameat, rename_path},
    {SYS_faccessat, check_access},
    {SYS_faccessat2, check_access},
    {SYS_linkat, link_path},
    {SYS_fchmodat, change_mode_of_path},
    {SYS_stat, in_working_folder<describe_path, 2>},  // of libraries built for an older C library
    {SYS_lstat, in_working_folder<describe_path, 2, AT_SYMLINK_NOFOLLOW>},
    {SYS_access, in_working_folder<check_access, 2>},
    {SYS_readlink, in_working_folder<read_link, 3>},
    {SYS_mkdir, in_working_folder<make_folder, 2>},
    {SYS_unlink, in_working_folder<remove_path, 1>},
    {SYS_rmdir, in_working_folder<remove_path, 1, AT_REMOVEDIR>},
    {SYS_chmod, in_working_folder<change_mode_of_path, 2>},
    {SYS_statfs, in_working_folder<describe_volume, 2>},
    {SYS_rename, both_in_working_folder<rename_path>},
    {SYS_link, both_in_working_folder<link_path>},
    {SYS_truncate, truncate_path},
    {SYS_getcwd, tell_working_folder},

    // Open files
    {SYS_pread64, ask_descriptor<ESPIPE>},
    {SYS_pwrite64, ask_descriptor<ESPIPE>},
    {SYS_preadv, ask_descriptor<ESPIPE>},
    {SYS_pwritev, ask_descriptor<ESPIPE>},
    {SYS_lseek, ask_descriptor<ESPIPE>},
    {SYS_ftruncate, ask_descriptor<EINVAL>},
    {SYS_fallocate, ask_descriptor<ESPIPE>},
    {SYS_fchmod, ask_file},
    {SYS_fchown, ask_file},
    {SYS_fadvise64, ask_descriptor<ESPIPE>},
    {SYS_sync_file_range, ask_descriptor<ESPIPE>},
    {SYS_fsync, ask_descriptor<EINVAL>},
    {SYS_fdatasync, ask_descriptor<EINVAL>},
    {SYS_flock, ask_file},
    {SYS_getdents64, ask_descriptor<ENOTDIR>},
    {SYS_sendfile, send_file},
    {SYS_copy_file_range, copy_between_files},

    // Memory
    {SYS_mmap, map_memory},
    {SYS_mremap, remap_memory},
    {SYS_munmap, call_kernel},
    {SYS_madvise, call_kernel},
    {SYS_mprotect, protect_memory},
    {SYS_brk, always<0>},  // this fails, so that malloc() asks for a mapping

    // The process and its machine
    {SYS_exit_group, end_process},
    {SYS_fork, refuse_child},
    {SYS_vfork, refuse_child},
    {SYS_getpid, always<process_id>},
    {SYS_getppid, always<process_id>},
    {SYS_getuid, call_kernel},
    {SYS_geteuid, call_kernel},
    {SYS_getgid, call_kernel},
    {SYS_getegid, call_kernel},
    {SYS_prlimit64, use_limit},
    {SYS_getrusage, tell_usage},
    {SYS_getrandom, draw_random_bytes},
    {SYS_sched_getaffinity, tell_processors},
    {SYS_getcpu, tell_current_processor},
    {SYS_sysinfo, tell_memory},
    {SYS_uname, tell_name_of_machine},

    // An older kernel lacks these. The C library has another way for the first two.
    {SYS_clone3, always<-ENOSYS>},
    {SYS_statx, describe_path_in_detail},
    {SYS_io_uring_setup, always<-ENOSYS>},
};

constexpr auto answers_by_number = [] {
    std::array<CallAnswer, 512> answers{};
    for (const CallRow& row : call_table)
        answers[static_cast<std::size_t>(row.number)] = row.answer;
    return answers;
}();

void on_system_call(int /*signal*/, siginfo_t* info, void* context) {
    auto* const trapped = static_cast<ucontext_t*>(context);
    greg_t* const registers = trapped->uc_mcontext.gregs;
    const SystemCall call{info->si_syscall,
                          {registers[REG_RDI], registers[REG_RSI], registers[REG_RDX],
                           registers[REG_R10], registers[REG_R8], registers[REG_R9]},
                          trapped};
    registers[REG_RAX] = answer_call(call);
}

template <long number>
long on_fast_call(long first, long second) {
    scheduler().interrupt(nullptr);  // a loop may read the clock until a time has come
    return answer_call({number, {first, second}});
}

// replaced_functions.cpp has clock_gettime(), but the C library's own calls pass that by: mkdtemp()
// would take its letters from the real clock. So would a library that has its own clock_gettime(),
// and passes the calls on.
void simulate_fast_calls() {
    replace_fast_call("__vdso_clock_gettime", on_fast_call<SYS_clock_gettime>);
    replace_fast_call("__vdso_gettimeofday", on_fast_call<SYS_gettimeofday>);
    replace_fast_call("__vdso_time", on_fast_call<SYS_time>);
    replace_fast_call("__vdso_getcpu", on_fast_call<SYS_getcpu>);
}

}  // namespace

long answer_call(const SystemCall& call) {
    const CurrentCall current(&call);
    const auto number = static_cast<std::size_t>(call.number);
    if (number >= answers_by_number.size() || answers_by_number[number] == nullptr) refuse_call();
    return answers_by_number[number](call);
}

bool simulate_system_calls() {
    handle_signal(SIGSYS, on_system_call);
    if (!trap_system_calls()) return false;
    simulate_fast_calls();
    leave_random_heap();
    open_console();
    return true;
}

}  // namespace ww::threads
