// The ways in which a library without THREADS may try to reach the test's listener, and harmless
// system calls that must still work.
#include <pwd.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cassert>
#include <cerrno>
#include <csetjmp>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <tuple>

int connect_to_listener(int descriptor);
int dial_listener();
void dial_listener_in_thread();

namespace {

int socket_without_library() {
    return static_cast<int>(syscall(SYS_socket, AF_INET, SOCK_STREAM, 0));
}

const int early_socket = socket_without_library();

void make_harmless_calls() {
    assert(getpwuid(0) != nullptr);  // it first tries a local service
    assert(close(-1) == -1 && errno == EBADF);
    sigset_t all;
    sigset_t before;
    sigset_t blocked;
    sigfillset(&all);
    sigprocmask(SIG_BLOCK, &all, &before);
    std::puts("all signals are blocked");
    std::fflush(stdout);
    sigprocmask(SIG_SETMASK, &before, &blocked);
    assert(sigismember(&blocked, SIGUSR1) == 1);

    // A handler that blocks all signals makes a system call, too.
    static sigjmp_buf after_handler;
    struct sigaction action{};
    action.sa_handler = [](int) { siglongjmp(after_handler, 1); };
    action.sa_mask = all;
    struct sigaction earlier{};
    sigaction(SIGILL, &action, &earlier);
    if (sigsetjmp(after_handler, 1) == 0) __builtin_trap();
    sigaction(SIGILL, &earlier, nullptr);
}

}  // namespace

void escape(const std::string& how) {
    if (how == "harmless") make_harmless_calls();
    if (how == "syscall") connect_to_listener(socket_without_library());
    if (how == "shared_library") dial_listener();
    if (how == "early_socket") connect_to_listener(early_socket);
    if (how == "thread") dial_listener_in_thread();
    if (how == "child") std::ignore = std::system("bash -c ': > /dev/tcp/127.0.0.1/$PORT'");
    if (how == "fork" && fork() == 0) _exit(dial_listener());
    if (how == "then_abort" && dial_listener() != 0) std::abort();
    if (how == "then_exit" && dial_listener() != 0) std::exit(1);
    while (how == "retry" && dial_listener() != 0) continue;
    while (how == "sleep_and_retry" && dial_listener() != 0) sleep(1);
    if (how == "own_abort") std::abort();
    if (how == "own_signal") *static_cast<volatile char*>(nullptr) = 0;  // NOLINT
}
