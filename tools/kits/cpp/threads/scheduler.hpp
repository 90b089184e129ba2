// Runs the threads of one server one at a time, in an order that the seed chooses.
//
// The problem: the kernel would switch a library's threads at moments that never repeat, and their
// timers would wait in real time. So here each thread is a fiber: it has its own stack and
// thread-local storage, but all share the process's only kernel thread. That thread's own stack is
// the *driver*, which talks to Whitewater. Nothing in the kit needs a lock.
//
// The rules:
//
// 1. For each event, the driver sets the clock, and runs threads until none can run. It draws each
//    at random from all that can, so the order in which they became ready means nothing. Then it
//    asks Whitewater for a tick at the earliest time at which a blocked thread wakes.
// 2. Computing takes no simulated time. The clock moves only between events.
// 3. A thread loses control if it blocks (for a mutex, a condition, a socket, a save, or a sleep),
//    ends, or reaches a *place*. The only other case is the forced sleep of rule 6. A place is a
//    call of interrupt(). One comes just before the thread locks a mutex or a read-write lock, or
//    reads a clock. One comes after every futex wake, even if that wakes no thread, and after a
//    failed attempt such as a try_lock(). A successful try_lock() isn't a place. Neither are plain
//    reads and writes, even of atomics, so a race between two of those stays hidden.
// 4. At a place, the seed decides whether the thread goes on, yields, or stalls. A thread that
//    *yields* can still run, so the driver may draw it again at once. A thread that *stalls* sleeps
//    for a random time, and keeps all locks that it holds. A failed attempt always yields, unless
//    the seed asks for a stall there.
// 5. After a stall, its place rests for ten times the stall's duration. No thread stalls there
//    meanwhile. Otherwise, a hot lock would stall so often that a correct leader looks cut off.
//    Each call site rests by itself. But all futex wakes and all failed attempts in system calls
//    count as one place, which also covers sched_yield() and the C library's own clock reads.
// 6. By rule 2, a loop that polls would stop the clock forever. So all threads share a budget of
//    4,000 places for each event, in which a failed attempt counts as 100. Once the budget is used
//    up, each thread that reaches a place sleeps for 1 ms, even one that doesn't poll. A call of
//    poll(), select(), or epoll_wait() costs 10, and may force that sleep even if a descriptor is
//    ready. A loop with no place and no such call never gives up control. After some seconds of
//    real computing, endings.cpp reports it as an endless loop.
//
// An example shows why yields aren't enough. n1's handler for vote requests locks a mutex, sees
// that the vote is free, and unlocks. Then it locks again, and votes.
//
//     100 ms  A request of n2 arrives. Thread A sees that the vote is free, and stalls for 3 ms
//             before its second lock. No thread can run, so the driver asks for a tick at 103 ms.
//     101 ms  A request of n3 arrives. Thread B sees that the vote is free. It can't stall at the
//             second lock, which rests until 133 ms. It votes for n3.
//     103 ms  The tick wakes A, which votes for n2. So n1 has voted twice in one term.
//
// If A had only yielded, it would have finished at 100 ms, before the second request arrived.
//
// Whenever a thread has lost control, the driver reads the server's status. No thread is running
// then, so status() meets no places. It ignores locks, even those that a thread holds. Any other
// wait in status() ends the run.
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
    // One duration, as the server's clock measures it, and as Whitewater does.
    std::uint64_t inside = 1, outside = 1;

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
    int* cleared_at_exit = nullptr;  // pthread_join() waits until this word is 0

    Instant runs_at = 0;  // the thread is blocked until then, unless somebody wakes it
    Instant blocked_at = 0;
    const void* waits_for = nullptr;
    const pthread_mutex_t* wanted_mutex = nullptr;
    bool has_exited = false;

    // The weight of the places that the thread has passed since it last chose to wait.
    std::uint64_t busy_places = 0;
    bool was_named_as_busy = false;
};

class Scheduler {
  public:
    // The weight for interrupt() of a call that suggests that a thread waits in a loop.
    static constexpr unsigned weight_of_retry = 100;

    // Seeds the program's random numbers. Call it before main(), because constructors may draw.
    void prepare(ww_harness* harness, std::uint64_t seed);
    // Takes the clock, the seed, and the rates of faults from the server's start. The caller
    // becomes the driver.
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
    // The states of two generators: for the order of threads, and for the program's own draws.
    std::uint64_t choices_ = 0, entropy_ = 0;
    struct {
        std::uint64_t yield_ppm, stall_ppm, longest_stall;
    } faults_{};

    Context driver_;
    std::list<Thread> threads_;
    Thread* running_ = nullptr;
    int last_id_ = 0;
    bool has_ended_ = false;
    int uninterrupted_ = 0;  // the number of Uninterrupted objects that exist

    std::uint64_t places_in_event_ = 0;
    // The end of each place's rest. Nothing iterates over this, so addresses can't change a run.
    std::map<const void*, Instant> next_stall_at_;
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
