// Probes correct uses of POSIX threads.
#include <linux/futex.h>
#include <pthread.h>
#include <semaphore.h>
#include <sys/epoll.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <atomic>
#include <csignal>
#include <thread>
#include <vector>

#include "tests/tools/kits/cpp/calls/probes.hpp"

namespace probes {

namespace {

timespec in_two_milliseconds(clockid_t clock = CLOCK_REALTIME) {
    timespec time{};
    clock_gettime(clock, &time);
    time.tv_nsec += 2'000'000;
    time.tv_sec += time.tv_nsec / 1'000'000'000;
    time.tv_nsec %= 1'000'000'000;
    return time;
}

// `set` is a function such as pthread_mutexattr_settype.
void initialize(pthread_mutex_t& mutex, int (*set)(pthread_mutexattr_t*, int), int value) {
    pthread_mutexattr_t attributes;
    pthread_mutexattr_init(&attributes);
    set(&attributes, value);
    pthread_mutex_init(&mutex, &attributes);
}

// Lets another thread hold something for a moment, while this one repeats `attempt` without a pause
// until that returns 0.
template <class Take, class Release, class Attempt>
void spin_while_held(const Take& take, const Release& release, const Attempt& attempt) {
    std::atomic<bool> is_taken = false;
    std::thread holder([&] {
        take();
        is_taken = true;
        usleep(3'000);
        release();
    });
    while (!is_taken) usleep(100);
    while (attempt() != 0) continue;
    holder.join();
}

// A thread that waits until this object ends.
struct Waiter {
    ~Waiter() {
        close(pipe.writer);
        thread.join();
    }

    Pipe pipe;
    std::thread thread{[this] { read_text(pipe.reader); }};
};

void* sleep_briefly(void* value) {
    usleep(3'000);
    return value;
}

}  // namespace

PROBE(ask_whether_a_thread_exists) {
    Waiter waiter;
    seen.error(pthread_kill(waiter.thread.native_handle(), 0));
    seen.error(pthread_kill(pthread_self(), 0));
    seen.error(pthread_kill(waiter.thread.native_handle(), 99));
}

PROBE(mutex_that_checks_for_errors) {
    pthread_mutex_t mutex;
    initialize(mutex, pthread_mutexattr_settype, PTHREAD_MUTEX_ERRORCHECK);
    seen.error(pthread_mutex_unlock(&mutex));
    seen.error(pthread_mutex_lock(&mutex));
    seen.error(pthread_mutex_lock(&mutex));
    seen.error(pthread_mutex_trylock(&mutex));
    std::thread([&] { seen.error(pthread_mutex_unlock(&mutex)); }).join();
    seen.error(pthread_mutex_destroy(&mutex));
    seen.error(pthread_mutex_unlock(&mutex));
}

PROBE(robust_mutex) {
    pthread_mutex_t mutex;
    initialize(mutex, pthread_mutexattr_setrobust, PTHREAD_MUTEX_ROBUST);
    std::atomic<bool> is_taken = false;
    std::thread owner([&] {
        pthread_mutex_lock(&mutex);
        is_taken = true;
        usleep(2'000);
    });
    while (!is_taken) usleep(100);
    seen.error(pthread_mutex_lock(&mutex));
    seen.error(pthread_mutex_consistent(&mutex));
    seen.error(pthread_mutex_unlock(&mutex));
    owner.join();
}

PROBE(mutex_with_priorities) {
    pthread_mutex_t mutex;
    initialize(mutex, pthread_mutexattr_setprotocol, PTHREAD_PRIO_INHERIT);
    spin_while_held([&] { pthread_mutex_lock(&mutex); }, [&] { pthread_mutex_unlock(&mutex); },
                    [&] { return pthread_mutex_lock(&mutex); });
    seen.error(pthread_mutex_unlock(&mutex));
}

PROBE(protocol_of_mutex) {
    pthread_mutexattr_t attributes;
    pthread_mutexattr_init(&attributes);
    pthread_mutexattr_setprotocol(&attributes, PTHREAD_PRIO_INHERIT);
    int protocol = 0;
    pthread_mutexattr_getprotocol(&attributes, &protocol);
    seen.fact(protocol == PTHREAD_PRIO_INHERIT);
}

PROBE(timed_lock_of_own_mutex) {
    pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
    pthread_mutex_lock(&mutex);
    const timespec soon = in_two_milliseconds(), invalid{0, -1};
    seen.error(pthread_mutex_timedlock(&mutex, &soon));
    seen.error(pthread_mutex_timedlock(&mutex, &invalid));
    pthread_mutex_unlock(&mutex);
}

PROBE(spin_lock) {
    pthread_spinlock_t lock;
    pthread_spin_init(&lock, PTHREAD_PROCESS_PRIVATE);
    for (const auto attempt : {pthread_spin_lock, pthread_spin_trylock}) {
        spin_while_held([&] { pthread_spin_lock(&lock); }, [&] { pthread_spin_unlock(&lock); },
                        [&] { return attempt(&lock); });
        seen.error(pthread_spin_trylock(&lock));
        seen.error(pthread_spin_unlock(&lock));
    }
}

PROBE(spin_on_shared_lock) {
    pthread_rwlock_t lock = PTHREAD_RWLOCK_INITIALIZER;
    for (const auto attempt : {pthread_rwlock_tryrdlock, pthread_rwlock_trywrlock}) {
        spin_while_held([&] { pthread_rwlock_wrlock(&lock); },
                        [&] { pthread_rwlock_unlock(&lock); }, [&] { return attempt(&lock); });
        seen.error(pthread_rwlock_unlock(&lock));
    }
    pthread_rwlock_wrlock(&lock);
    seen.error(pthread_rwlock_rdlock(&lock));
    seen.error(pthread_rwlock_wrlock(&lock));
}

PROBE(spin_on_semaphore) {
    sem_t semaphore;
    sem_init(&semaphore, 0, 0);
    const timespec past{1, 0};
    const auto post = [&] { sem_post(&semaphore); };
    spin_while_held([] {}, post, [&] { return sem_trywait(&semaphore); });
    spin_while_held([] {}, post, [&] { return sem_timedwait(&semaphore, &past); });
    seen.result(sem_trywait(&semaphore));
    seen.result(sem_timedwait(&semaphore, &past));
}

PROBE(ways_to_join) {
    pthread_t thread;
    void* value = nullptr;
    pthread_create(&thread, nullptr, sleep_briefly, &seen);
    while (pthread_tryjoin_np(thread, &value) != 0) continue;
    seen.fact(value == &seen);
    std::thread([&] { seen.error(pthread_join(pthread_self(), nullptr)); }).join();
    Waiter waiter;
    const timespec soon = in_two_milliseconds();
    seen.error(pthread_timedjoin_np(waiter.thread.native_handle(), nullptr, &soon));
}

PROBE(exit_runs_destructors) {
    static pthread_key_t key;
    pthread_key_create(&key, [](void* value) { static_cast<Seen*>(value)->text("key"); });
    const auto run = [](void* value) -> void* {
        struct Local {
            ~Local() { notes->text("local"); }
            Seen* notes;
        } const local{static_cast<Seen*>(value)};
        pthread_setspecific(key, value);
        pthread_exit(value);
    };
    pthread_t thread;
    void* value = nullptr;
    pthread_create(&thread, nullptr, run, &seen);
    pthread_join(thread, &value);
    seen.fact(value == &seen);
}

PROBE(barrier_and_once) {
    static std::atomic<int> initializations = 0;
    std::atomic<int> chosen = 0;
    pthread_once_t once = PTHREAD_ONCE_INIT;
    pthread_barrier_t barrier;
    pthread_barrier_init(&barrier, nullptr, 3);
    std::vector<std::thread> threads(3);
    for (std::thread& thread : threads)
        thread = std::thread([&] {
            pthread_once(&once, [] { initializations += 1 + usleep(1'000); });
            if (pthread_barrier_wait(&barrier) != 0) ++chosen;
        });
    for (std::thread& thread : threads) thread.join();
    seen.result(initializations);
    seen.result(chosen);
}

PROBE(condition_with_monotonic_clock) {
    pthread_condattr_t attributes;
    pthread_condattr_init(&attributes);
    pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC);
    pthread_cond_t condition;
    pthread_cond_init(&condition, &attributes);
    pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
    pthread_mutex_lock(&mutex);
    const timespec soon = in_two_milliseconds(CLOCK_MONOTONIC);
    seen.error(pthread_cond_timedwait(&condition, &mutex, &soon));
    seen.error(pthread_mutex_trylock(&mutex));
    seen.error(pthread_cond_destroy(&condition));
}

PROBE(smallest_stack) {
    pthread_attr_t attributes;
    pthread_attr_init(&attributes);
    seen.error(pthread_attr_setstacksize(&attributes, 16'384));
    const auto run = [](void*) -> void* {
        volatile char used[8'000] = {};
        timespec time{};
        for (int count = 0; count < 200; ++count) clock_gettime(CLOCK_MONOTONIC, &time);
        used[0] = static_cast<char>(close(new_socket()));
        return nullptr;
    };
    pthread_t thread;
    seen.error(pthread_create(&thread, &attributes, run, nullptr));
    seen.error(pthread_join(thread, nullptr));
}

PROBE(own_stack) {
    std::vector<char> stack(1 << 18);
    pthread_attr_t attributes;
    pthread_attr_init(&attributes);
    pthread_attr_setstack(&attributes, stack.data(), stack.size());
    pthread_t thread;
    void* frame = nullptr;
    pthread_create(&thread, &attributes, [](void*) { return __builtin_frame_address(0); }, nullptr);
    pthread_join(thread, &frame);
    seen.fact(frame > stack.data() && frame < &stack.back());
}

PROBE(names_of_threads) {
    char name[16] = {};
    seen.error(pthread_setname_np(pthread_self(), "parent"));
    Waiter waiter;
    const pthread_t child = waiter.thread.native_handle();
    seen.error(pthread_getname_np(child, name, sizeof name));
    seen.text(name);
    seen.error(pthread_setname_np(child, "child"));
    pthread_getname_np(child, name, sizeof name);
    seen.text(name);
    pthread_getname_np(pthread_self(), name, sizeof name);
    seen.text(name);
}

PROBE(futex_with_bits) {
    std::atomic<int> word = 0;
    const auto use_futex = [&word](int operation, int value, int bits) {
        return syscall(SYS_futex, &word, operation, value, nullptr, nullptr, bits);
    };
    std::thread waiter([&] { use_futex(FUTEX_WAIT_BITSET, 0, 0b01); });
    long woken_by_other_bit = 0;
    do {
        usleep(1'000);
        woken_by_other_bit += use_futex(FUTEX_WAKE_BITSET, 1, 0b10);
    } while (use_futex(FUTEX_WAKE_BITSET, 1, 0b11) + woken_by_other_bit == 0);
    waiter.join();
    seen.result(woken_by_other_bit);
    seen.result(use_futex(FUTEX_WAKE_BITSET, 1, 0));
}

PROBE(cancel_a_running_thread) {
    const auto run = [](void* /*unused*/) -> void* {
        for (;; sched_yield()) pthread_testcancel();
    };
    pthread_t thread;
    pthread_create(&thread, nullptr, run, nullptr);
    seen.error(pthread_cancel(thread));
    void* value = nullptr;
    pthread_join(thread, &value);
    seen.fact(value == PTHREAD_CANCELED);
}

PROBE(cancel) {
    const auto run = [](void* /*unused*/) -> void* {
        for (epoll_event event{};;) epoll_wait(epoll_create1(0), &event, 1, -1);
    };
    pthread_t thread;
    pthread_create(&thread, nullptr, run, nullptr);
    usleep(20'000);
    seen.error(pthread_cancel(thread));
    seen.error(pthread_join(thread, nullptr));
}

PROBE(affinity) {
    cpu_set_t processors;
    sched_getaffinity(0, sizeof processors, &processors);
    seen.result(sched_setaffinity(0, sizeof processors, &processors));
}

PROBE(priority) {
    const sched_param usual{};
    seen.error(pthread_setschedparam(pthread_self(), SCHED_OTHER, &usual));
}

PROBE(signal_to_another_thread) {
    Waiter waiter;
    seen.error(pthread_kill(waiter.thread.native_handle(), SIGURG));
}

}  // namespace probes
