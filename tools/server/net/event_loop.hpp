// The one thread on which everything happens, its clocks, and its timers.
#pragma once

#include <functional>
#include <memory>

#include "sim/base/time.hpp"

namespace boost::asio {
class io_context;
}

namespace whitewater::server {

// Returns the time on a clock that is never set back.
LocalTime steady_now();
// Returns the microseconds since 1970.
Time wall_now();

// Calls one handler after another, as the simulator does. It must outlive everything that uses it.
class EventLoop {
  public:
    using Handler = std::function<void()>;

    EventLoop();
    ~EventLoop();

    // Runs until stop(). An exception of a handler ends it, too.
    void run();
    void stop();
    // Calls `handler` soon, but not now. Any thread may call this.
    void post(Handler handler);
    // Calls `handler` each time the process gets this signal.
    void on_signal(int number, const Handler& handler);

    boost::asio::io_context& context();

  private:
    struct State;
    std::unique_ptr<State> state_;
};

// Calls a handler when steady_now() reaches a deadline. The handler may destroy the timer.
class Timer {
  public:
    Timer(EventLoop& loop, EventLoop::Handler handler);
    ~Timer();
    Timer(const Timer&) = delete;

    // Replaces the deadline. LocalTime::never() disarms the timer.
    void set(LocalTime deadline);
    void set_in(Duration delay) { set(steady_now() + delay); }
    LocalTime deadline() const;

  private:
    struct State;
    std::shared_ptr<State> state_;
};

}  // namespace whitewater::server
