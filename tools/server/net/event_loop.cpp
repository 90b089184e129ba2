// The event loop and its timers, on Boost.Asio.
#include "tools/server/net/event_loop.hpp"

#include <chrono>
#include <list>
#include <utility>

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>

namespace whitewater::server {

namespace asio = boost::asio;
using boost::system::error_code;

namespace {

template <class Clock>
std::int64_t microseconds_on() {
    using std::chrono::duration_cast;
    return duration_cast<std::chrono::microseconds>(Clock::now().time_since_epoch()).count();
}

void await(asio::signal_set& signals, const EventLoop::Handler& handler) {
    signals.async_wait([&signals, handler](error_code error, int) {
        if (error) return;
        await(signals, handler);
        handler();
    });
}

}  // namespace

LocalTime steady_now() {
    return {microseconds_on<std::chrono::steady_clock>()};
}

Time wall_now() {
    return {microseconds_on<std::chrono::system_clock>()};
}

struct EventLoop::State {
    asio::io_context context{1};
    asio::executor_work_guard<asio::io_context::executor_type> work =
        asio::make_work_guard(context);
    std::list<asio::signal_set> signals;
};

EventLoop::EventLoop() : state_(std::make_unique<State>()) {}
EventLoop::~EventLoop() = default;

void EventLoop::run() {
    state_->context.restart();
    state_->context.run();
}

void EventLoop::stop() {
    state_->context.stop();
}

void EventLoop::post(Handler handler) {
    asio::post(state_->context, std::move(handler));
}

void EventLoop::on_signal(int number, const Handler& handler) {
    await(state_->signals.emplace_back(state_->context, number), handler);
}

asio::io_context& EventLoop::context() {
    return state_->context;
}

// Deadlines are postponed far more often than they expire. As in the simulator, a later deadline
// costs nothing: the wait ends early, and begins again.
struct Timer::State : std::enable_shared_from_this<State> {
    State(EventLoop& loop, EventLoop::Handler fired)
        : timer(loop.context()), handler(std::move(fired)) {}

    void wait() {
        if (deadline >= waits_until) return;
        waits_until = deadline;
        timer.expires_at(asio::steady_timer::time_point(std::chrono::microseconds(deadline.us)));
        timer.async_wait([self = shared_from_this()](error_code error) {
            if (!error) self->wake();
        });
    }

    void wake() {
        waits_until = LocalTime::never();
        if (deadline > steady_now()) return wait();
        deadline = LocalTime::never();
        handler();
    }

    asio::steady_timer timer;
    EventLoop::Handler handler;
    LocalTime deadline = LocalTime::never();
    LocalTime waits_until = LocalTime::never();
};

Timer::Timer(EventLoop& loop, EventLoop::Handler handler)
    : state_(std::make_shared<State>(loop, std::move(handler))) {}

Timer::~Timer() {
    state_->deadline = LocalTime::never();
    state_->timer.cancel();
}

void Timer::set(LocalTime deadline) {
    state_->deadline = deadline;
    state_->wait();
}

LocalTime Timer::deadline() const {
    return state_->deadline;
}

}  // namespace whitewater::server
