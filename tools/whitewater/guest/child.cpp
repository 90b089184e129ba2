// Starting, feeding, and ending another program.
#include "tools/whitewater/guest/child.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <stdexcept>

#include "raft/consensus.hpp"

namespace whitewater::tools {

namespace {

// On a busy machine, a program may need long to start.
constexpr int longest_answer_ms = 120'000;

// Keeps this process and those that it starts on the core where it runs. The two programs take
// turns, and waking another core for each message would take longer than the work.
void stay_on_this_core() {
    const int core = sched_getcpu();
    if (core < 0) return;
    cpu_set_t cores;
    CPU_ZERO(&cores);
    CPU_SET(static_cast<std::size_t>(core), &cores);
    sched_setaffinity(0, sizeof cores, &cores);  // if that fails, it is only slower
}

// Becomes the command, in a group of its own so that everything it starts can be ended.
[[noreturn]] void become(const std::string& command, int input, int output, int errors) {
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

}  // namespace

Child::Child(const std::string& command) : command_(command) {
    int input[2];
    int output[2];
    std::FILE* file = std::tmpfile();
    if (file == nullptr || pipe2(input, O_CLOEXEC) != 0 || pipe2(output, O_CLOEXEC) != 0)
        throw std::runtime_error(
            fmt::format("cannot start '{}': {}", command, std::strerror(errno)));
    errors_ = fcntl(fileno(file), F_DUPFD_CLOEXEC, 0);
    std::fclose(file);
    std::signal(SIGPIPE, SIG_IGN);
    sched_getaffinity(0, sizeof cores_, &cores_);
    stay_on_this_core();
    process_ = fork();
    if (process_ == 0) become(command, input[0], output[1], errors_);
    close(input[0]);
    close(output[1]);
    to_ = input[1];
    from_ = output[0];
}

Child::~Child() {
    sched_setaffinity(0, sizeof cores_, &cores_);
    close(to_);
    close(from_);
    close(errors_);
    if (process_ == 0) return;
    kill(-process_, SIGKILL);
    kill(process_, SIGKILL);  // if it has no group yet
    waitpid(process_, nullptr, 0);
}

void Child::write(const Bytes& bytes) {
    std::size_t written = 0;
    while (written < bytes.size()) {
        const ssize_t count = ::write(to_, bytes.data() + written, bytes.size() - written);
        if (count < 0 && errno == EINTR) continue;
        if (count < 0) fail("exit", ending());
        written += static_cast<std::size_t>(count);
    }
}

ByteView Child::read(std::size_t size) {
    while (received_.size() - taken_ < size) receive();
    const ByteView result = ByteView(received_).subspan(taken_, size);
    taken_ += size;
    return result;
}

// Waits for more bytes. Keeps only those that weren't returned.
void Child::receive() {
    received_.erase(received_.begin(), received_.begin() + static_cast<std::ptrdiff_t>(taken_));
    taken_ = 0;
    pollfd waiting{from_, POLLIN, 0};
    const int ready = poll(&waiting, 1, longest_answer_ms);
    if (ready < 0 && errno == EINTR) return;
    if (ready == 0) fail("hang", fmt::format("gave no answer for {} s", longest_answer_ms / 1'000));
    constexpr std::size_t most = 65'536;
    const std::size_t before = received_.size();
    received_.resize(before + most);
    const ssize_t count = ::read(from_, received_.data() + before, most);
    received_.resize(before + static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
    if (count == 0) fail("exit", ending());
}

// Returns how the program ended: "exited with code 1".
std::string Child::ending() {
    kill(-process_, SIGTERM);  // if it only closed its output
    int status = 0;
    waitpid(process_, &status, 0);
    process_ = 0;
    if (WIFSIGNALED(status) && WTERMSIG(status) != SIGTERM)
        return fmt::format("was ended by signal {}", WTERMSIG(status));
    return fmt::format("exited with code {}", WIFEXITED(status) ? WEXITSTATUS(status) : 0);
}

void Child::fail(const char* name, const std::string& what) {
    const std::string words = last_words();
    throw raft::ConsensusFailure{
        name, fmt::format("'{}' {}{}", command_, what, words.empty() ? "" : ": " + words), "",
        "program"};
}

// Returns the last line that the program wrote to its standard error.
std::string Child::last_words() const {
    constexpr off_t most = 2'000;
    const off_t end = lseek(errors_, 0, SEEK_END);
    std::string text(static_cast<std::size_t>(std::min(end, most)), '\0');
    const ssize_t count = pread(errors_, text.data(), text.size(), std::max<off_t>(0, end - most));
    text.resize(static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
    while (!text.empty() && text.back() == '\n') text.pop_back();
    return text.substr(text.rfind('\n') + 1);
}

}  // namespace whitewater::tools
