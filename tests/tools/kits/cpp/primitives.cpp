// Tests each primitive that the kit simulates. The same tests run on Linux, and in the kit.
#include "tests/tools/kits/cpp/primitives.hpp"

#include <poll.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include <atomic>
#include <cassert>
#include <chrono>
#include <condition_variable>
#include <cstdio>
#include <future>
#include <mutex>
#include <semaphore>
#include <shared_mutex>
#include <stdexcept>
#include <thread>
#include <vector>

namespace {

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;

template <class Wait>
void takes_10_ms(const Wait& wait) {
    const Clock::time_point began = Clock::now();
    wait();
    assert(Clock::now() - began >= 10ms);
}

// Returns a thread that does something after 10 ms.
template <class Act>
std::thread later(const Act& act) {
    return std::thread([act] {
        std::this_thread::sleep_for(10ms);
        act();
    });
}

void mutexes_exclude_and_threads_have_their_own_variables() {
    static thread_local int own = 0;
    std::mutex mutex;
    int sum = 0;
    std::vector<std::thread> threads(4);
    for (std::thread& worker : threads)
        worker = std::thread([&] {
            for (; own < 20; ++own) {
                const std::lock_guard lock(mutex);
                const int before = sum;
                std::this_thread::yield();
                sum = before + 1;
            }
        });
    for (std::thread& worker : threads) worker.join();
    assert(sum == 80 && own == 0);
}

void other_mutexes_work() {
    std::recursive_mutex recursive;
    const std::lock_guard outer(recursive), inner(recursive);
    std::shared_timed_mutex shared;
    const std::shared_lock reading(shared);
    std::thread([&] {
        assert(!recursive.try_lock());
        const std::shared_lock also_reading(shared);
    }).join();
    std::thread([&] { takes_10_ms([&] { assert(!shared.try_lock_for(10ms)); }); }).join();
}

void condition_variables_wake_and_time_out() {
    std::mutex mutex;
    std::condition_variable changed;
    bool is_ready = false;
    std::unique_lock lock(mutex);
    const auto ready = [&] { return is_ready; };
    takes_10_ms([&] { assert(!changed.wait_for(lock, 10ms, ready)); });
    takes_10_ms([&] { changed.wait_until(lock, std::chrono::system_clock::now() + 11ms, ready); });
    std::thread other = later([&] {
        const std::lock_guard held(mutex);
        is_ready = true;
        changed.notify_one();
    });
    changed.wait(lock, ready);
    other.join();
}

void futures_carry_values_and_exceptions() {
    assert(std::async(std::launch::async, [] { return 7; }).get() == 7);
    std::promise<void> promise;
    std::future<void> future = promise.get_future();
    takes_10_ms([&] { assert(future.wait_for(10ms) == std::future_status::timeout); });
    try {
        std::async(std::launch::async, [] { throw std::range_error("expected"); }).get();
        assert(false);
    } catch (const std::range_error&) {
    }
}

void atomics_and_semaphores_wait() {
    std::atomic<int> value = 0;
    std::binary_semaphore semaphore(0);
    std::thread other = later([&] {
        value = 1;
        value.notify_one();
        std::this_thread::sleep_for(1ms);
        semaphore.release();
    });
    value.wait(0);
    semaphore.acquire();
    other.join();
}

void a_loop_that_polls_lets_time_pass() {
    takes_10_ms([] { std::this_thread::sleep_for(10ms); });
    std::atomic<bool> is_done = false;
    std::thread other = later([&] { is_done = true; });
    while (!is_done) std::this_thread::yield();
    other.join();
    const int timer = timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK);
    const itimerspec soon{{}, {0, 2'000'000}};
    timerfd_settime(timer, 0, &soon, nullptr);
    for (pollfd watched{timer, POLLIN, 0}; poll(&watched, 1, 0) == 0;) continue;
    for (const Clock::time_point end = Clock::now() + 3ms; Clock::now() < end;) continue;
}

void pipes_block_and_end() {
    int ends[2] = {};
    assert(pipe(ends) == 0);
    pollfd watched{ends[0], POLLIN, 0};
    takes_10_ms([&] { assert(poll(&watched, 1, 10) == 0); });
    std::thread other = later([&] { assert(write(ends[1], "ab", 2) == 2 && close(ends[1]) == 0); });
    char bytes[8] = {};
    assert(read(ends[0], bytes, 1) == 1 && bytes[0] == 'a');
    other.join();
    assert(poll(&watched, 1, -1) == 1 && watched.revents == (POLLIN | POLLHUP));
    assert(read(ends[0], bytes, 8) == 1 && bytes[0] == 'b');
    assert(read(ends[0], bytes, 8) == 0);
}

void epoll_reports_levels_edges_and_timers() {
    const int epoll = epoll_create1(0), event = eventfd(0, EFD_NONBLOCK);
    const int timer = timerfd_create(CLOCK_MONOTONIC, 0);
    epoll_event edge{EPOLLIN | EPOLLET, {.u64 = 1}}, level{EPOLLIN, {.u64 = 2}}, found{};
    assert(epoll_ctl(epoll, EPOLL_CTL_ADD, event, &edge) == 0);
    assert(epoll_ctl(epoll, EPOLL_CTL_ADD, event, &edge) == -1 && errno == EEXIST);
    assert(epoll_ctl(epoll, EPOLL_CTL_ADD, timer, &level) == 0);
    eventfd_t count = 0;
    assert(eventfd_read(event, &count) == -1 && errno == EAGAIN);
    std::thread other = later([&] { eventfd_write(event, 3); });
    assert(epoll_wait(epoll, &found, 1, -1) == 1 && found.data.u64 == 1);
    assert(epoll_wait(epoll, &found, 1, 0) == 0);
    assert(eventfd_read(event, &count) == 0 && count == 3);
    other.join();

    takes_10_ms([&] {
        const itimerspec each_10_ms{{0, 10'000'000}, {0, 10'000'000}};
        assert(timerfd_settime(timer, 0, &each_10_ms, nullptr) == 0);
        assert(epoll_wait(epoll, &found, 1, -1) == 1 && found.data.u64 == 2);
    });
    assert(epoll_wait(epoll, &found, 1, 0) == 1);
    std::this_thread::sleep_for(20ms);
    assert(eventfd_read(timer, &count) == 0 && count >= 3);
}

}  // namespace

void test_primitives() {
    mutexes_exclude_and_threads_have_their_own_variables();
    other_mutexes_work();
    condition_variables_wake_and_time_out();
    futures_carry_values_and_exceptions();
    atomics_and_semaphores_wait();
    a_loop_that_polls_lets_time_pass();
    pipes_block_and_end();
    epoll_reports_levels_edges_and_timers();
    test_sockets();
    std::puts("all primitives work");
}

#ifdef ON_LINUX
int main() {
    test_primitives();
}
#endif
