// Probes signals, clocks, and what a process learns about its machine.
#include <poll.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>
#include <thread>

#include "tests/tools/kits/cpp/calls/probes.hpp"

namespace probes {

namespace {

volatile std::sig_atomic_t handled_signals = 0;

void count_signal(int /*signal*/) {
    handled_signals = handled_signals + 1;
}

sigset_t only_signal(int signal) {
    sigset_t set;
    sigemptyset(&set);
    sigaddset(&set, signal);
    return set;
}

bool is_blocked(int signal) {
    sigset_t blocked;
    pthread_sigmask(SIG_BLOCK, nullptr, &blocked);
    return sigismember(&blocked, signal) == 1;
}

constexpr std::size_t page = 4'096;

void* map_pages(std::size_t count) {
    return mmap(nullptr, count * page, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
}

}  // namespace

PROBE(handler_for_broken_pipe) {
    const Connected ends;
    shutdown(ends.client, SHUT_WR);
    handled_signals = 0;
    const sighandler_t before = signal(SIGPIPE, count_signal);
    seen.result(write(ends.client, "x", 1));
    seen.result(handled_signals);
    seen.result(send(ends.client, "x", 1, MSG_NOSIGNAL));
    seen.result(handled_signals);
    seen.fact(signal(SIGPIPE, before) == count_signal);
}

// Without the mask, Linux would end the process, and the probe couldn't report.
PROBE(blocked_broken_pipe) {
    std::thread([&seen] {
        const sigset_t broken_pipe = only_signal(SIGPIPE);
        const sighandler_t before = signal(SIGPIPE, SIG_DFL);
        pthread_sigmask(SIG_BLOCK, &broken_pipe, nullptr);
        seen.result(write(new_socket(), "x", 1));
        seen.fact(poll_for(signalfd(-1, &broken_pipe, 0), POLLIN) == POLLIN);
        signal(SIGPIPE, before);
    }).join();
}

PROBE(signal_to_itself) {
    handled_signals = 0;
    struct sigaction action{};
    action.sa_handler = count_signal;
    action.sa_flags = SA_RESETHAND;
    seen.result(sigaction(SIGUSR1, &action, nullptr));
    seen.result(raise(SIGUSR1));
    seen.result(handled_signals);
    seen.fact(signal(SIGUSR1, SIG_IGN) == SIG_DFL);
    seen.result(raise(SIGUSR1));
    seen.result(raise(SIGCHLD));
    seen.result(kill(getpid(), 0));
    seen.result(sigaction(SIGKILL, &action, nullptr));
}

PROBE(each_thread_has_a_mask) {
    const sigset_t second = only_signal(SIGUSR2);
    pthread_sigmask(SIG_BLOCK, &second, nullptr);
    std::thread([&] {
        seen.fact(is_blocked(SIGUSR2));
        pthread_sigmask(SIG_UNBLOCK, &second, nullptr);
        seen.fact(is_blocked(SIGUSR2));
    }).join();
    seen.fact(is_blocked(SIGUSR2));
    seen.error(pthread_sigmask(9, &second, nullptr));
    pthread_sigmask(SIG_UNBLOCK, &second, nullptr);
}

PROBE(signalfd_without_signals) {
    const sigset_t second = only_signal(SIGUSR2);
    const int reader = signalfd(-1, &second, SFD_NONBLOCK | SFD_CLOEXEC);
    seen.success(reader);
    seen.result(poll_for(reader, POLLIN | POLLOUT, 2));
    seen.text(read_text(reader, sizeof(signalfd_siginfo)));
    seen.text(read_text(reader, 8));
    seen.fact(signalfd(reader, &second, 0) == reader);
    seen.result(signalfd(new_socket(), &second, 0));
}

PROBE(processor_clock) {
    const clock_t before = clock();
    usleep(100'000);
    seen.fact(clock() - before < 50'000);
    while (clock() - before < 500) continue;
}

PROBE(clock_errors) {
    timespec time{0, 1'000'000'000};
    seen.result(nanosleep(&time, nullptr));
    time = {-1, 0};
    seen.error(clock_nanosleep(CLOCK_MONOTONIC, 0, &time, nullptr));
    seen.result(clock_gettime(99, &time));
    seen.result(timespec_get(&time, 99));
}

PROBE(clocks_of_the_day_agree) {
    const time_t seconds = time(nullptr);
    timeval direct{};
    seen.result(syscall(SYS_gettimeofday, &direct, nullptr));
    seen.fact(std::abs(direct.tv_sec - seconds) < 60);
    timespec atomic{};
    clock_gettime(CLOCK_TAI, &atomic);
    seen.fact(std::abs(atomic.tv_sec - seconds) < 100);
}

PROBE(machine_has_memory_and_processors) {
    seen.fact(sysconf(_SC_PHYS_PAGES) > 10'000 && sysconf(_SC_PHYS_PAGES) < 1L << 34);
    seen.fact(std::thread::hardware_concurrency() > 0);
    rlimit limit{};
    seen.result(prlimit(getpid(), RLIMIT_NOFILE, nullptr, &limit));
}

PROBE(used_resources) {
    rusage usage{};
    getrusage(RUSAGE_SELF, &usage);
    seen.fact(usage.ru_maxrss > 0);
}

PROBE(grow_a_mapping) {
    auto* const small = static_cast<char*>(map_pages(1));
    *small = 'x';
    seen.text(static_cast<char*>(mremap(small, page, 99 * page, MREMAP_MAYMOVE)));
}

PROBE(grow_a_mapping_in_place) {
    void* const mapping = map_pages(2);
    mremap(mapping, 2 * page, page, 0);
    seen.success(reinterpret_cast<long>(mremap(mapping, page, 2 * page, 0)));
}

PROBE(settings_of_the_process) {
    for (const int option : {PR_GET_KEEPCAPS, PR_GET_DUMPABLE}) seen.result(prctl(option));
    seen.result(prctl(PR_SET_KEEPCAPS, 1L));
    seen.result(prctl(PR_GET_KEEPCAPS));
    seen.result(prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L));
    seen.result(prctl(PR_SET_CHILD_SUBREAPER, 1L));
    int is_reaper = 0;
    prctl(PR_GET_CHILD_SUBREAPER, &is_reaper);
    seen.result(is_reaper);
}

PROBE(asynchronous_ring) {
    seen.result(syscall(SYS_io_uring_setup, 0, nullptr));
}

PROBE(child_process) {
    seen.result(std::system("true"));
}

PROBE(forked_process) {
    if (fork() == 0) _exit(0);
    seen.success(wait(nullptr));
}

PROBE(wait_for_a_signal) {
    const sigset_t second = only_signal(SIGUSR2);
    const timespec zero{};
    seen.result(sigtimedwait(&second, nullptr, &zero));
}

PROBE(alarm_clock) {
    seen.result(alarm(0));
}

PROBE(call_after_the_gap_in_numbers) {
    seen.result(syscall(SYS_close_range, 20, 21, 0));
}

}  // namespace probes
