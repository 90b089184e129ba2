// Blocks signals and looks at those that wait.
#include "tools/whitewater/support/output/held_signals.hpp"

#include <algorithm>
#include <array>

namespace whitewater::tools {

namespace {

constexpr std::array ending_signals = {SIGINT, SIGTERM, SIGHUP, SIGQUIT};

bool ends_program(int signal) {
    struct sigaction action {};
    return ::sigaction(signal, nullptr, &action) == 0 && action.sa_handler == SIG_DFL;
}

}  // namespace

HeldSignals::HeldSignals() {
    sigset_t held;
    sigemptyset(&held);
    for (const int signal : ending_signals) sigaddset(&held, signal);
    ::sigprocmask(SIG_BLOCK, &held, &before_);
}

HeldSignals::~HeldSignals() {
    ::sigprocmask(SIG_SETMASK, &before_, nullptr);
}

bool HeldSignals::will_end_program() const {
    sigset_t pending;
    if (::sigpending(&pending) != 0) return false;
    return std::any_of(ending_signals.begin(), ending_signals.end(), [&](int signal) {
        return sigismember(&pending, signal) == 1 && sigismember(&before_, signal) == 0 &&
               ends_program(signal);
    });
}

}  // namespace whitewater::tools
