// Starting, feeding, and ending another program.
#include "tools/whitewater/guest/child.hpp"

#include <fmt/format.h>
#include <sys/wait.h>

#include <csignal>
#include <cstring>
#include <utility>

#include "raft/consensus.hpp"
#include "scenarios/runner/adapters/crash.hpp"
#include "sim/base/activity.hpp"
#include "sim/base/utf8.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace {

constexpr int usual_start_s = 5;
constexpr std::size_t longest_quote = 300;

// Returns the last line, unless a shell or `go run` added it to say how the program ended.
std::string_view last_words(std::string_view errors) {
    const std::string_view last = scenarios::last_line_of(errors);
    if (!last.starts_with("exit status ") && !last.starts_with("Aborted")) return last;
    const std::string_view own = scenarios::last_line_of(errors.substr(0, errors.rfind(last)));
    return own.empty() ? last : own;
}

}  // namespace

Child::Child(const std::string& command, const Executable* executable, std::string name)
    : name_(std::move(name)) {
    const bool is_worker = errors_ != nullptr;
    if (!is_worker) errors_ = &own_errors_.emplace();
    if (is_worker && executable != nullptr) {
        const bool was_silent = errors_->text().empty();
        transport_ = start_in_our_memory(*executable);
        // Its complaints about this way to start would pass for the reason of a later crash.
        if (transport_ == nullptr && was_silent) errors_->take();
    }
    if (transport_ == nullptr) transport_ = start_with_pipes(command, errors_->file());
}

void Child::write(ByteView bytes) {
    if (!transport_->write(bytes)) report_end();
}

// Waits for more bytes. Keeps only those that weren't returned.
void Child::receive() {
    if (activity().program == Activity::Program::starting) await_start();
    received_.erase(received_.begin(), received_.begin() + static_cast<std::ptrdiff_t>(taken_));
    taken_ = 0;
    if (!transport_->receive(received_)) report_end();
}

// Waits second by second, so that the time in which both processes are stopped doesn't count.
void Child::await_start() const {
    for (int waited = 1; !transport_->answers_soon(); ++waited) {
        if (waited == usual_start_s && own_errors_)
            print_err("waiting for the hello of '{}'; does it flush its output?\n", name_);
        if (waited == longest_start_s)
            throw raft::ConsensusFailure{
                "hang", fmt::format("'{}' gave no answer for {} s", name_, waited), "", "program"};
    }
}

void Child::report_end() {
    const int status = transport_->final_status();
    const int signal = WIFSIGNALED(status) && WTERMSIG(status) != SIGTERM ? WTERMSIG(status) : 0;
    std::string words = errors_->text();
    const std::optional<scenarios::CrashReport> crash = scenarios::crash_in(words);
    if (!crash) words = last_words(words);
    // Unless the program aborted by itself, its last line is not about its end.
    if (signal != 0 && (words.empty() || (!crash && signal != SIGABRT))) words = strsignal(signal);
    const std::string how = signal != 0 ? fmt::format("was ended by signal {}", signal)
                                        : fmt::format("exited with code {}",
                                                      WIFEXITED(status) ? WEXITSTATUS(status) : 0);
    const std::string& reason = crash ? crash->reason : words;
    const std::string sentence = fmt::format("'{}' {}{}{}", name_, how, reason.empty() ? "" : ": ",
                                             utf8_prefix(reason, longest_quote));
    throw raft::ConsensusFailure{"exit", sentence, words, "program"};
}

}  // namespace whitewater::tools
