// Exchanges bytes with a program through its standard input and output.
#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstring>

#include "scenarios/adapters/transport/file_watch.hpp"
#include "scenarios/adapters/transport/process_tree.hpp"
#include "scenarios/adapters/transport/transport.hpp"
#include "sim/base/check.hpp"

namespace whitewater::adapters {

namespace {

// Keeps this process and the programs that it starts on one core.
//
// The two sides of a pipe take turns, and waking another core for each message would take longer
// than the work. But two workers may happen to start on the same core, and a program stays for a
// whole campaign. So the kernel may move this process now and then, and its programs follow.
class SharedCore {
  public:
    SharedCore() {
        ::sched_getaffinity(0, sizeof allowed_, &allowed_);
        pin_to_current_core();
    }
    ~SharedCore() { unpin(); }
    SharedCore(const SharedCore&) = delete;
    SharedCore& operator=(const SharedCore&) = delete;

    // Counts a wait for the program; call it after each. Twice per second, it unpins this process
    // for a few waits, and then pins it and its programs to the core that the kernel chose.
    void count_wait() {
        // The kernel looks for an idle core whenever it wakes us.
        constexpr int waits_while_unpinned = 8;
        if (unpinned_waits_ == 0) {
            if (std::chrono::steady_clock::now() < next_choice_) return;
            unpin();
            unpinned_waits_ = waits_while_unpinned;
        } else if (--unpinned_waits_ == 0) {
            const cpu_set_t before = chosen_;
            pin_to_current_core();
            if (CPU_EQUAL(&before, &chosen_)) return;
            for (const pid_t program : descendants_of(::getpid()).processes)
                for (const pid_t thread : threads_of(program))
                    ::sched_setaffinity(thread, sizeof chosen_, &chosen_);
        }
    }

  private:
    void pin_to_current_core() {
        constexpr std::chrono::milliseconds time_on_a_core(500);
        next_choice_ = std::chrono::steady_clock::now() + time_on_a_core;
        const int core = ::sched_getcpu();
        if (core < 0) return;
        CPU_ZERO(&chosen_);
        CPU_SET(static_cast<std::size_t>(core), &chosen_);
        ::sched_setaffinity(0, sizeof chosen_, &chosen_);
    }
    // Lets this process run on all its cores again.
    void unpin() const { ::sched_setaffinity(0, sizeof allowed_, &allowed_); }

    cpu_set_t allowed_{};
    cpu_set_t chosen_{};
    std::chrono::steady_clock::time_point next_choice_;
    int unpinned_waits_ = 0;  // waits until the process is pinned again; 0 while it is pinned
};

// Forks, and returns only in the child. The parent stays to watch it, and then ends as it does.
void leave_parent_behind() {
    const pid_t child = fork();
    if (child == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        return;
    }
    int status = 0;
    while (waitpid(child, &status, 0) < 0 && errno == EINTR) {
    }
    if (WIFSIGNALED(status)) {
        std::signal(WTERMSIG(status), SIG_DFL);
        std::raise(WTERMSIG(status));
    }
    _exit(WEXITSTATUS(status));
}

// Replaces the forked process with the command. It gets its own process group, so that one signal
// ends everything that it starts.
[[noreturn]] void exec_command(const std::string& command, std::array<int, 3> streams,
                               const FileWatch* watch) {
    setpgid(0, 0);
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    dup2(streams[0], STDIN_FILENO);
    dup2(streams[1], STDOUT_FILENO);
    dup2(streams[2], STDERR_FILENO);
    for (const int signal : {SIGPIPE, SIGTERM, SIGXFSZ}) std::signal(signal, SIG_DFL);
    std::signal(SIGINT, SIG_IGN);  // Ctrl-C is for whitewater
    if (watch != nullptr && watch->begin()) leave_parent_behind();
    execl("/bin/sh", "sh", "-c", command.c_str(), nullptr);
    _exit(127);
}

std::shared_ptr<SharedCore> core_of_all_pipes() {
    static std::weak_ptr<SharedCore> in_use;
    std::shared_ptr<SharedCore> core = in_use.lock();
    if (core == nullptr) in_use = core = std::make_shared<SharedCore>();
    return core;
}

class Pipes final : public Transport {
  public:
    Pipes(const std::string& command, int errors, const FileWatch* watch) {
        int input[2];
        int output[2];
        const bool has_pipes = pipe2(input, O_CLOEXEC) == 0 && pipe2(output, O_CLOEXEC) == 0;
        CHECK(has_pipes, "cannot start '{}': {}", command, std::strerror(errno));
        std::signal(SIGPIPE, SIG_IGN);
        process_ = fork();
        if (process_ == 0) exec_command(command, {input[0], output[1], errors}, watch);
        close(input[0]);
        close(output[1]);
        to_ = input[1];
        from_ = output[0];
    }

    ~Pipes() override {
        close(to_);
        close(from_);
        if (process_ == 0) return;
        kill(-process_, SIGKILL);
        kill(process_, SIGKILL);  // in case it hasn't called setpgid() yet
        waitpid(process_, nullptr, 0);
    }

    bool write(ByteView bytes) override {
        while (!bytes.empty()) {
            const ssize_t count = ::write(to_, bytes.data(), bytes.size());
            if (count < 0 && errno == EINTR) continue;
            if (count < 0) return false;
            bytes = bytes.subspan(static_cast<std::size_t>(count));
        }
        return true;
    }

    bool receive(Bytes& into) override {
        std::array<std::uint8_t, 65'536> part;
        const ssize_t count = ::read(from_, part.data(), part.size());
        if (count <= 0) return count < 0 && errno == EINTR;
        core_->count_wait();
        into.insert(into.end(), part.begin(), part.begin() + count);
        return true;
    }

    bool wait_for_output() override {
        pollfd waiting{from_, POLLIN, 0};
        return poll(&waiting, 1, 1'000) > 0;
    }

    int final_status() override {
        kill(-process_, SIGTERM);  // in case it has closed its output, but still runs
        int status = 0;
        waitpid(process_, &status, 0);
        process_ = 0;
        return status;
    }

  private:
    pid_t process_ = 0;  // 0: it has ended
    int to_ = -1;
    int from_ = -1;
    std::shared_ptr<SharedCore> core_ = core_of_all_pipes();
};

}  // namespace

std::unique_ptr<Transport> start_with_pipes(const std::string& command, int errors,
                                            const FileWatch* watch) {
    return std::make_unique<Pipes>(command, errors, watch);
}

}  // namespace whitewater::adapters
