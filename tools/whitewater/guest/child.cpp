// Starting, feeding, and ending another program.
#include "tools/whitewater/guest/child.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>

#include "raft/consensus.hpp"
#include "scenarios/runner/adapters/crash.hpp"
#include "sim/base/activity.hpp"
#include "sim/base/check.hpp"
#include "sim/base/utf8.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace {

// On a busy machine, a program may need long to start.
constexpr int longest_start_s = 120;
constexpr int usual_start_s = 5;
constexpr std::size_t longest_quote = 300;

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

// Returns the last line, unless a shell or `go run` added it to say how the program ended.
std::string_view last_words(std::string_view errors) {
    const std::string_view last = scenarios::last_line_of(errors);
    if (!last.starts_with("exit status ") && !last.starts_with("Aborted")) return last;
    const std::string_view own = scenarios::last_line_of(errors.substr(0, errors.rfind(last)));
    return own.empty() ? last : own;
}

}  // namespace

Child::Child(const std::string& command) : command_(command) {
    int input[2];
    int output[2];
    if (errors_ == nullptr) errors_ = &own_errors_.emplace();
    const bool has_pipes = pipe2(input, O_CLOEXEC) == 0 && pipe2(output, O_CLOEXEC) == 0;
    CHECK(has_pipes, "cannot start '{}': {}", command, std::strerror(errno));
    std::signal(SIGPIPE, SIG_IGN);
    sched_getaffinity(0, sizeof cores_, &cores_);
    stay_on_this_core();
    process_ = fork();
    if (process_ == 0) become(command, input[0], output[1], errors_->file());
    close(input[0]);
    close(output[1]);
    to_ = input[1];
    from_ = output[0];
}

Child::~Child() {
    sched_setaffinity(0, sizeof cores_, &cores_);
    close(to_);
    close(from_);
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
        if (count < 0) report_end();
        written += static_cast<std::size_t>(count);
    }
}

ByteView Child::peek(std::size_t size) {
    while (received_.size() - taken_ < size) receive();
    return ByteView(received_).subspan(taken_);
}

ByteView Child::read(std::size_t size) {
    const ByteView result = peek(size).first(size);
    taken_ += size;
    return result;
}

// Waits for more bytes. Keeps only those that weren't returned.
void Child::receive() {
    if (activity().program == Activity::Program::starting) await_start();
    received_.erase(received_.begin(), received_.begin() + static_cast<std::ptrdiff_t>(taken_));
    taken_ = 0;
    std::array<std::uint8_t, 65'536> part;
    const ssize_t count = ::read(from_, part.data(), part.size());
    if (count < 0 && errno == EINTR) return;
    if (count <= 0) report_end();
    received_.insert(received_.end(), part.begin(), part.begin() + count);
}

// Waits second by second, so that the time in which both processes are stopped doesn't count.
void Child::await_start() const {
    pollfd waiting{from_, POLLIN, 0};
    for (int waited = 1; poll(&waiting, 1, 1'000) <= 0; ++waited) {
        if (waited == usual_start_s && own_errors_)
            print_err("waiting for the hello of '{}'; does it flush its output?\n", command_);
        if (waited == longest_start_s)
            throw raft::ConsensusFailure{
                "hang", fmt::format("'{}' gave no answer for {} s", command_, waited), "",
                "program"};
    }
}

void Child::report_end() {
    kill(-process_, SIGTERM);  // if it only closed its output
    int status = 0;
    waitpid(process_, &status, 0);
    process_ = 0;
    const int signal = WIFSIGNALED(status) && WTERMSIG(status) != SIGTERM ? WTERMSIG(status) : 0;
    std::string words = errors_->text();
    const std::optional<scenarios::Crash> crash = scenarios::crash_in(words);
    if (!crash) words = last_words(words);
    // Unless the program aborted by itself, its last line is not about its end.
    if (signal != 0 && (words.empty() || (!crash && signal != SIGABRT))) words = strsignal(signal);
    const std::string how = signal != 0 ? fmt::format("was ended by signal {}", signal)
                                        : fmt::format("exited with code {}",
                                                      WIFEXITED(status) ? WEXITSTATUS(status) : 0);
    const std::string& reason = crash ? crash->reason : words;
    const std::string sentence =
        fmt::format("'{}' {}{}{}", command_, how, reason.empty() ? "" : ": ",
                    utf8_prefix(reason, longest_quote));
    throw raft::ConsensusFailure{"exit", sentence, words, "program"};
}

}  // namespace whitewater::tools
