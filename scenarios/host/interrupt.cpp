// Handles SIGINT, SIGTERM, and SIGHUP.
#include "scenarios/host/interrupt.hpp"

#include <atomic>
#include <chrono>
#include <csignal>
#include <cstdlib>

#include "scenarios/verdict/findings/verdict.hpp"

namespace whitewater::host {

namespace {

using Clock = std::chrono::steady_clock;

// When the first signal came, or 0.
std::atomic<Clock::rep> interrupted = 0;

// timeout(1) sends its signal to the program and then to the whole group, which is one request.
extern "C" void on_interrupt(int signal) {
    constexpr Clock::duration one_request = std::chrono::milliseconds(300);
    if (request_stop()) return;
    if (Clock::now().time_since_epoch().count() - interrupted.load() < one_request.count()) return;
    std::signal(signal, SIG_DFL);
    std::raise(signal);
}

}  // namespace

void exit_if_terminated() {
    std::signal(SIGTERM, [](int) { std::_Exit(exit_code(scenarios::Verdict::interrupted)); });
}

void catch_interrupts() {
    std::signal(SIGINT, on_interrupt);
    std::signal(SIGTERM, on_interrupt);
    // After `nohup`, the program goes on without its terminal.
    if (std::signal(SIGHUP, on_interrupt) == SIG_IGN) std::signal(SIGHUP, SIG_IGN);
}

bool is_interrupted() {
    return interrupted.load() != 0;
}

bool request_stop() {
    Clock::rep none = 0;
    return interrupted.compare_exchange_strong(none, Clock::now().time_since_epoch().count());
}

bool is_grace_over() {
    constexpr Clock::duration grace = std::chrono::seconds(1);
    const Clock::rep since = interrupted.load();
    return since != 0 && Clock::now().time_since_epoch().count() - since >= grace.count();
}

}  // namespace whitewater::host
