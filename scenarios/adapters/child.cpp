// Starting, feeding, and ending another program.
#include "scenarios/adapters/child.hpp"

#include <fmt/format.h>
#include <sys/wait.h>

#include <csignal>
#include <cstring>
#include <utility>

#include "raft/interface/consensus.hpp"
#include "scenarios/verdict/findings/crash.hpp"
#include "sim/base/activity.hpp"
#include "sim/base/text.hpp"

namespace whitewater::adapters {

namespace {

constexpr int usual_start_s = 5;
constexpr std::size_t longest_quote = 300;

bool may_share_memory = true;

// Returns true if the end of a program's standard error says why this signal has ended it.
bool explains_signal(std::string_view errors, int signal) {
    if (signal == SIGABRT) return !scenarios::last_line_of(errors).empty();
    return (signal == SIGILL || signal == SIGTRAP) && scenarios::crash_at_end_of(errors);
}

}  // namespace

void Child::forbid_shared_memory() {
    may_share_memory = false;
}

Child::Child(const std::string& command, const Executable* executable, std::string name,
             const FileWatch* watch)
    : name_(std::move(name)) {
    const bool is_worker = errors_ != nullptr;
    if (!is_worker) errors_ = &own_errors_.emplace();
    if (is_worker && may_share_memory && executable != nullptr) {
        const bool was_silent = errors_->text().empty();
        transport_ = start_in_our_memory(*executable);
        // Its complaints about this way to start would pass for the reason of a later crash.
        if (transport_ == nullptr && was_silent) errors_->take();
    }
    if (transport_ == nullptr) transport_ = start_with_pipes(command, errors_->file(), watch);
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
    for (int waited = 1; !transport_->wait_for_output(); ++waited) {
        errors_->trim();
        if (waited == usual_start_s && on_slow_start_)
            on_slow_start_(fmt::format("waiting for the hello of '{}'; does it flush its output?",
                                       printable(name_)));
        if (waited == startup_timeout_s)
            throw raft::ConsensusFailure{
                "hang", fmt::format("'{}' gave no answer for {} s", name_, waited), "", "program"};
    }
}

void Child::report_end() {
    const int status = transport_->final_status();
    const int signal = WIFSIGNALED(status) && WTERMSIG(status) != SIGTERM ? WTERMSIG(status) : 0;
    raft::ConsensusFailure failure{"exit", "", errors_->text(), "program"};
    std::string& words = failure.relation;
    if (signal != 0 && !explains_signal(words, signal))
        words += fmt::format("\n{}", strsignal(signal));
    const std::optional<scenarios::CrashReport> printed = scenarios::crash_at_end_of(words);
    std::string reason =
        printed ? printed->reason : std::string(scenarios::last_own_line_in(words));
    if (told_crash_) {
        const std::string& message = told_crash_->message;
        words.insert(0, message.substr(0, message.find('\n')) + "\n");
        failure.kind = told_crash_->kind;
        failure.frames = told_crash_->frames;
        reason = scenarios::crash_reason(failure.kind, message);
    }
    const std::string how = signal != 0 ? fmt::format("was ended by signal {}", signal)
                                        : fmt::format("exited with code {}",
                                                      WIFEXITED(status) ? WEXITSTATUS(status) : 0);
    failure.message = utf8_prefix(reason, longest_quote);
    failure.sentence =
        fmt::format("'{}' {}{}{}", name_, how, reason.empty() ? "" : ": ", failure.message);
    throw raft::ConsensusFailure(std::move(failure));
}

}  // namespace whitewater::adapters
