// Installs the signal handlers. They only write text that was prepared before.
#include "scenarios/testing/last_words.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdlib>
#include <string_view>
#include <utility>

namespace whitewater::test::detail {

namespace {

constexpr std::array fatal_signals{SIGSEGV, SIGBUS, SIGABRT, SIGFPE, SIGILL};

const LastWords* current_last_words = nullptr;
std::array<struct sigaction, fatal_signals.size()> earlier_actions;

bool write_all(int file, std::string_view text) {
    while (!text.empty()) {
        const ssize_t written = ::write(file, text.data(), text.size());
        if (written <= 0) return false;
        text.remove_prefix(static_cast<std::size_t>(written));
    }
    return true;
}

void restore_earlier_actions() {
    for (std::size_t i = 0; i < fatal_signals.size(); ++i)
        ::sigaction(fatal_signals[i], &earlier_actions[i], nullptr);
}

void say_last_words() {
    if (const LastWords* words = std::exchange(current_last_words, nullptr)) words->say();
}

void on_fatal_signal(int signal, siginfo_t* info, void* /*context*/) {
    say_last_words();
    restore_earlier_actions();
    // A faulty instruction runs again by itself, so a sanitizer's handler gets its address.
    const bool was_sent = info->si_code <= 0;
    if (was_sent) ::raise(signal);
}

// Gives the handler a stack of its own, because the Raft may have used up the usual one.
void provide_signal_stack() {
    static std::array<char, 65'536> memory;
    stack_t stack{};
    ::sigaltstack(nullptr, &stack);
    if ((stack.ss_flags & SS_DISABLE) == 0) return;
    stack = {};
    stack.ss_sp = memory.data();
    stack.ss_size = memory.size();
    ::sigaltstack(&stack, nullptr);
}

}  // namespace

LastWords::LastWords(std::string file, const std::string& steps, std::string message)
    : file_(std::move(file)), steps_(steps), message_(std::move(message)), process_(::getpid()) {
    for (std::size_t end = 1; end < file_.size(); ++end)
        if (file_[end] == '/') folders_.push_back(file_.substr(0, end));
    [[maybe_unused]] static const int at_exit = std::atexit(say_last_words);
    provide_signal_stack();
    current_last_words = this;
    struct sigaction action {};
    action.sa_sigaction = on_fatal_signal;
    action.sa_flags = SA_SIGINFO | SA_ONSTACK;
    for (std::size_t i = 0; i < fatal_signals.size(); ++i)
        ::sigaction(fatal_signals[i], &action, &earlier_actions[i]);
}

LastWords::~LastWords() {
    restore_earlier_actions();
    current_last_words = nullptr;
}

void LastWords::say() const {
    if (::getpid() != process_) return;  // a child of the test has ended
    for (const std::string& folder : folders_) ::mkdir(folder.c_str(), 0777);
    const int file = ::open(file_.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0666);
    write_all(STDERR_FILENO, message_);
    if (write_all(file, steps_)) return;
    write_all(STDERR_FILENO, "That file can't be written. The steps were:\n");
    write_all(STDERR_FILENO, steps_);
}

}  // namespace whitewater::test::detail
