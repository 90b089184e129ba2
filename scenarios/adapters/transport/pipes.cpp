// Exchanges bytes with a program through its standard input and output.
#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>

#include "scenarios/adapters/transport/shared_core.hpp"
#include "scenarios/adapters/transport/transport.hpp"
#include "sim/base/check.hpp"

namespace whitewater::programs {

namespace {

// Replaces the forked process with the command. It gets its own process group, so that one signal
// ends everything that it starts.
[[noreturn]] void exec_command(const std::string& command, int input, int output, int errors) {
    setpgid(0, 0);
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    dup2(input, STDIN_FILENO);
    dup2(output, STDOUT_FILENO);
    dup2(errors, STDERR_FILENO);
    for (const int signal : {SIGPIPE, SIGTERM, SIGXFSZ}) std::signal(signal, SIG_DFL);
    std::signal(SIGINT, SIG_IGN);  // Ctrl-C is for whitewater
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
    Pipes(const std::string& command, int errors) {
        int input[2];
        int output[2];
        const bool has_pipes = pipe2(input, O_CLOEXEC) == 0 && pipe2(output, O_CLOEXEC) == 0;
        CHECK(has_pipes, "cannot start '{}': {}", command, std::strerror(errno));
        std::signal(SIGPIPE, SIG_IGN);
        process_ = fork();
        if (process_ == 0) exec_command(command, input[0], output[1], errors);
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

std::unique_ptr<Transport> start_with_pipes(const std::string& command, int errors) {
    return std::make_unique<Pipes>(command, errors);
}

}  // namespace whitewater::programs
