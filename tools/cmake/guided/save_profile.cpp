// Lets the workers of the program with counters save them.
//
// The main process ends a worker with SIGKILL, which would lose them. So the linker sends its calls
// of kill() here, and the worker gets a signal on which it saves them first.
#include <fcntl.h>
#include <unistd.h>

#include <csignal>

// NOLINTBEGIN: gcov and the linker have chosen these names
extern "C" void __gcov_dump();
extern "C" int __real_kill(pid_t process, int signal);
extern "C" int __wrap_kill(pid_t process, int signal);
// NOLINTEND

namespace {

const pid_t main_process = ::getpid();

void save_and_end(int) {
    __gcov_dump();
    ::creat("a_worker_has_saved", 0644);  // for the script `train`
    std::raise(SIGKILL);
}

[[gnu::constructor]] void await_signal() {
    std::signal(SIGUSR1, save_and_end);
}

}  // namespace

int __wrap_kill(pid_t process, int signal) {  // NOLINT
    const bool ends_worker = signal == SIGKILL && process > 0 && ::getpid() == main_process;
    return __real_kill(process, ends_worker ? SIGUSR1 : signal);
}
