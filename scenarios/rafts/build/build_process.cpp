// Starts a shell, passes its output on, and stops it at a signal.
#include "scenarios/rafts/build/build_process.hpp"

#include <fcntl.h>
#include <fmt/ranges.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/types.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <map>
#include <set>
#include <string>

#include "scenarios/adapters/transport/file_watch.hpp"
#include "scenarios/adapters/transport/process_tree.hpp"
#include "sim/base/text.hpp"

namespace whitewater::rafts {

namespace {

// Returns SIGCHLD, and the signals that end a build. After `nohup`, SIGHUP isn't one of them.
sigset_t signals_to_await() {
    sigset_t signals;
    ::sigemptyset(&signals);
    for (const int signal : {SIGCHLD, SIGTERM}) ::sigaddset(&signals, signal);
    for (const int signal : {SIGINT, SIGHUP})
        if (std::signal(signal, SIG_IGN) != SIG_IGN) {
            std::signal(signal, SIG_DFL);
            ::sigaddset(&signals, signal);
        }
    return signals;
}

void signal_descendants(int signal) {
    for (const pid_t process : adapters::descendants_of(::getpid()).processes)
        ::kill(process, signal);
}

// SIGTERM lets `make` remove a half-written file. SIGKILL follows for the processes that ignore it,
// or that have started since. One that runs under `sudo` may survive both, so the wait is limited.
void end_descendants() {
    using namespace std::chrono_literals;
    const auto start = std::chrono::steady_clock::now();
    const auto elapsed = [start] { return std::chrono::steady_clock::now() - start; };
    signal_descendants(SIGTERM);
    // waitpid() fails once no child is left.
    for (pid_t ended = ::waitpid(-1, nullptr, WNOHANG); ended >= 0 && elapsed() < 1500ms;
         ended = ::waitpid(-1, nullptr, WNOHANG)) {
        if (ended == 0) ::usleep(10'000);
        if (elapsed() > 1s) signal_descendants(SIGKILL);
    }
}

[[noreturn]] void become_shell(const std::string& script, int output) {
    ::dup2(output, STDOUT_FILENO);
    ::dup2(output, STDERR_FILENO);
    ::execl("/bin/sh", "sh", "-c", script.c_str(), nullptr);
    constexpr int command_not_found = 127;  // a shell's exit code for that
    ::_exit(command_not_found);
}

// Runs the script, and returns true if it has succeeded. This process stands between Whitewater and
// the build, and ends the shell's descendants after a signal. All of them stay in Whitewater's
// process group, so that SIGKILL for that group ends them, too.
bool supervise(const std::string& script, int output, pid_t whitewater) {
    const sigset_t awaited = signals_to_await();
    sigset_t usual;
    ::sigprocmask(SIG_BLOCK, &awaited, &usual);
    // Ctrl-C ends the shell of `cc a.c & wait`, but not its compiler, which then becomes our child.
    ::prctl(PR_SET_CHILD_SUBREAPER, 1);
    ::prctl(PR_SET_PDEATHSIG, SIGTERM);
    if (::getppid() != whitewater) return false;  // it was killed before that request
    const auto watch = adapters::FileWatch::of_scope();
    if (watch != nullptr) watch->begin();
    const pid_t shell = ::fork();
    if (shell < 0) return false;
    if (shell == 0) {
        ::sigprocmask(SIG_SETMASK, &usual, nullptr);
        become_shell(script, output);
    }
    for (int signal = 0; ::sigwait(&awaited, &signal) == 0 && signal == SIGCHLD;) {
        int status = 0;
        while (const pid_t ended = ::waitpid(-1, &status, WNOHANG)) {
            if (ended != shell && ended > 0) continue;
            if (watch != nullptr) end_descendants();  // a daemon can't outlive its watch
            return ended == shell && status == 0 && adapters::FileWatch::breach().empty();
        }
    }
    end_descendants();
    return false;
}

// Starts a shell that prints to the descriptor `output`, and returns the ID of its supervisor, or
// -1. The supervisor exits with 0 if the script succeeds. At Ctrl-C or SIGTERM, or if this process
// is killed, it ends everything that the script has started, within two seconds.
pid_t start_supervised(const std::string& script, int output) {
    const pid_t whitewater = ::getpid();
    const pid_t supervisor = ::fork();
    if (supervisor == 0)
        ::_exit(supervise(script, output, whitewater) ? EXIT_SUCCESS : EXIT_FAILURE);
    return supervisor;
}

volatile std::sig_atomic_t postponed_signal = 0;

// Delays the requests to end this process for as long as it exists.
class PostponedSignals {
  public:
    PostponedSignals() {
        postponed_signal = 0;
        for (const int signal : {SIGINT, SIGTERM, SIGHUP}) {
            handlers_[signal] = std::signal(signal, [](int number) { postponed_signal = number; });
            if (handlers_[signal] == SIG_IGN) std::signal(signal, SIG_IGN);  // as after `nohup`
        }
    }
    ~PostponedSignals() {
        for (const auto& [signal, handler] : handlers_) std::signal(signal, handler);
        if (postponed_signal != 0) std::raise(postponed_signal);
    }
    PostponedSignals(const PostponedSignals&) = delete;
    PostponedSignals& operator=(const PostponedSignals&) = delete;

  private:
    std::map<int, void (*)(int)> handlers_;
};

// Passes on what the pipe has within a moment, and adds it to `output`. Returns false if it had
// none.
bool relay_output(int pipe, std::string& output, host::Notifier& notifier) {
    constexpr int patience_ms = 50;
    constexpr std::size_t bytes_to_keep = 1 << 20;
    pollfd news{pipe, POLLIN, 0};
    if (::poll(&news, 1, patience_ms) <= 0) return false;
    std::array<char, 65'536> buffer{};
    const ssize_t size = ::read(pipe, buffer.data(), buffer.size());
    if (size <= 0) return false;
    const std::string text(buffer.data(), static_cast<std::size_t>(size));
    notifier.on_output(text);
    if (output.size() > 2 * bytes_to_keep) output.erase(0, bytes_to_keep);
    output += text;
    return true;
}

// Returns "raft.c:12" for a line that begins with "raft.c:12:5: ", or else an empty string.
std::string place_at_start(std::string_view line) {
    for (const std::string_view opening : {"--> ", "[ERROR] ", "./"}) {
        line.remove_prefix(std::min(line.find_first_not_of(" \t"), line.size()));
        if (line.starts_with(opening)) line.remove_prefix(opening.size());
    }
    const std::string_view file = line.substr(0, line.find(':'));
    if (file == line || !std::filesystem::path(file).has_extension()) return {};
    std::string_view number = line.substr(file.size() + 1);
    if (number.starts_with('[')) number.remove_prefix(1);  // Maven writes "A.java:[12,5]"
    number = number.substr(0, number.find_first_not_of("0123456789"));
    return number.empty() ? "" : fmt::format("{}:{}", file, number);
}

}  // namespace

// The message about a failed build names these places, because the reader may lack the whole log.
std::vector<std::string> places_of_errors(std::string_view output) {
    constexpr std::size_t most_files = 12;
    std::vector<std::string> places;
    std::set<std::string> files;
    std::string_view previous;
    for (const std::string_view line : lines_of(output)) {
        // Rust has the place below its message.
        const std::string_view message = has_any(line, {"--> "}) ? previous : line;
        previous = line;
        const std::string place = place_at_start(line);
        const std::string file = place.substr(0, place.find(':'));
        // Go has no warnings, and doesn't label its errors.
        const bool is_error =
            file.ends_with(".go") || has_any(message, {"error:", "error[", "[ERROR]"});
        if (place.empty() || !is_error || files.size() == most_files) continue;
        if (files.insert(file).second) places.push_back(place);
    }
    return places;
}

// Runs a build in a shell, and passes its output on to the notifier. If it fails, the result
// names the places of its errors. A signal that asks us to end first ends the build. This waits for
// the shell, and not for the end of its output, because a build may leave a daemon behind.
BuildOutcome run_build_command(const std::filesystem::path& folder, const std::string& command,
                               host::Notifier& notifier) {
    std::array<int, 2> pipe{};
    if (::pipe2(pipe.data(), O_CLOEXEC) != 0) return std::unexpected("");
    const PostponedSignals signals;  // its destructor raises a signal that has arrived meanwhile
    const pid_t supervisor = start_supervised(
        fmt::format("cd {} && {} < /dev/null", shell_word(folder), command), pipe[1]);
    ::close(pipe[1]);
    std::string output;
    int status = -1;  // stays a failure if the supervisor doesn't start
    while (supervisor > 0 && ::waitpid(supervisor, &status, WNOHANG) == 0) {
        if (postponed_signal != 0) ::kill(supervisor, SIGTERM);
        // relay_output() returns at once if the build has closed its output, so don't spin then.
        if (!relay_output(pipe[0], output, notifier)) ::usleep(1'000);
    }
    relay_output(pipe[0], output, notifier);  // what the build has printed just before its end
    ::close(pipe[0]);
    if (status == 0) return {};
    const std::vector<std::string> places = places_of_errors(output);
    if (places.empty()) return std::unexpected("");
    return std::unexpected(fmt::format("; the compiler names {}", fmt::join(places, ", ")));
}

}  // namespace whitewater::rafts
