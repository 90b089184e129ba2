// Runs the threads of one server one at a time, in an order that the seed chooses.
//
// All threads share the process's only kernel thread. Its own stack is the *driver*, which talks to
// Whitewater, and picks the next thread whenever one blocks or yields. So nothing here needs a
// lock.
#pragma once

#include <pthread.h>
#include <whitewater.h>

#include <cstdint>
#include <list>
#include <map>
#include <string>
#include <threads/kernel.hpp>
#include <vector>

namespace ww::threads {

// A reading of the server's clock, in microseconds.
using Instant = std::uint64_t;
inline constexpr Instant never = UINT64_MAX / 2;

// Converts between Whitewater's time and the server's, whose clock may run faster or slower. Both
// round up, so that a timer is due when its tick arrives.
struct Pace {
    std::uint64_t inside = 1, outside = 1;  // two equal durations

    Instant to_inside(std::uint64_t time) const { return scaled(time, inside, outside); }
    std::uint64_t to_outside(Instant time) const { return scaled(time, outside, inside); }

  private:
    static std::uint64_t scaled(std::uint64_t time, std::uint64_t by, std::uint64_t per) {
        return time / per * by + (time % per * by + per - 1) / per;
    }
};

struct Thread {
    int id = 0;
    Context context{};
    int* cleared_at_exit = nullptr;  // pthread_join() waits for this

    Instant runs_at = 0;  // it is blocked until then, unless somebody wakes it
    Instant blocked_at = 0;
    const void* waits_for = nullptr;
    const pthread_mutex_t* wanted_mutex = nullptr;
    bool has_exited = false;

    std::uint64_t busy_places = 0;  // the weight of the places since it last chose to wait
    bool was_named_as_busy = false;
};

class Scheduler {
  public:
    // The weight for interrupt() of a call that suggests that a thread waits in a loop.
    static constexpr unsigned weight_of_retry = 100;

    // The first is called before main(), and the second when the server boots.
    void prepare(ww_harness* harness, std::uint64_t seed);
    void begin(ww_harness* harness, const ww_start& start, Pace pace);

    // These are for the driver.

    void advance_to(Instant now);
    // Runs one thread until it blocks or yields. Returns false if none can run.
    bool run_one();
    Instant next_wake_up() const;

    // These are for threads.

    // Blocks until somebody wakes `object`, or until the deadline. Returns true if it was woken.
    bool block(const void* object, Instant deadline = never);
    // Marks a place at which another thread may go first, or at which this one may stall.
    void interrupt(const void* place, unsigned weight = 1);
    // Sleeps for a moment if the event has had many places, and returns true then.
    bool count_place(unsigned weight);
    // Sleeps for the shortest time, as sleep(0) does. A loop of these counts as polling.
    void sleep_for_no_time();
    [[noreturn]] void exit_thread();
    // Lets no thread of the server run again.
    [[noreturn]] void end_server();

    // These are for both.

    int add_thread(const Context& context, int* cleared_at_exit);
    // Wakes at most `most` of the threads that wait for the object, and returns their number.
    long wake(const void* object, long most = INT32_MAX);
    // Returns the functions in which another thread waits.
    std::vector<std::string> stack_of(Thread& thread);
    // Keeps the caller running while it reports why the server ends.
    void stop_interrupting() { has_ended_ = true; }
    // Returns a random number for the program, which doesn't disturb the order of the threads.
    std::uint64_t draw_for_program();

    Instant now() const { return now_; }
    const Pace& pace() const { return pace_; }
    // Returns less than a millisecond, so that servers that seed from the clock differ.
    std::uint64_t clock_offset() const { return clock_offset_; }
    ww_harness* harness() const { return harness_; }
    std::list<Thread>& threads() { return threads_; }
    Thread* running() const { return running_; }  // null while the driver runs
    bool has_ended() const { return has_ended_; }

  private:
    friend class Uninterrupted;

    // Returns one of the threads for which `fits` is true, or null.
    template <class Fits>
    Thread* choose(const Fits& fits);
    bool may_interrupt() const { return running_ != nullptr && !has_ended_ && uninterrupted_ == 0; }
    void switch_to_driver();
    // Blocks like block(), but the thread hasn't asked for that.
    void force_sleep(Instant duration);
    void name_busy_thread();
    void stall(const void* place);

    ww_harness* harness_ = nullptr;
    Instant now_ = 0;
    Pace pace_;
    std::uint64_t clock_offset_ = 0;
    std::uint64_t choices_ = 0, entropy_ = 0;  // the states of two generators
    struct {
        std::uint64_t yield_ppm, stall_ppm, longest_stall;
    } faults_{};

    Context driver_;
    std::list<Thread> threads_;
    Thread* running_ = nullptr;
    int last_id_ = 0;
    bool has_ended_ = false;
    int uninterrupted_ = 0;  // counts those objects

    std::uint64_t places_in_event_ = 0;
    std::map<const void*, Instant> next_stall_at_;  // by place; only looked up, so in no order
    struct StackRequest {
        Context asker;
        std::vector<std::string> stack;
    }* stack_request_ = nullptr;
};

// Keeps the running thread from yielding or stalling during its lifetime.
class Uninterrupted {
  public:
    Uninterrupted();
    Uninterrupted(const Uninterrupted&) = delete;
    Uninterrupted& operator=(const Uninterrupted&) = delete;
    ~Uninterrupted();
};

// The C library and other people's constructors may call the core before main(), so this is made on
// first use, and never destroyed.
Scheduler& scheduler();

}  // namespace ww::threads
