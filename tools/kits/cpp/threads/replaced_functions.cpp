// Replaces functions of the C library that make no system call, or only do under contention,
// and the most frequent others. The program's definitions win over those of shared libraries, also
// for their own calls. Each is weak, so that a library that defines one of these names still links.
// Its definition wins then, and the trap sees what that passes on to the C library.
#include <dlfcn.h>
#include <semaphore.h>
#include <sys/epoll.h>
#include <sys/syscall.h>
#include <sys/time.h>

#include <cerrno>
#include <threads/calls/clocks.hpp>
#include <threads/endings.hpp>
#include <threads/replaced_functions.hpp>
#include <threads/system_calls.hpp>

namespace ww::threads {

namespace {

bool are_locks_ignored = false;

// Calls the C library's own function. `original` remembers where that is.
template <class... Arguments>
int call_in_library(int (*&original)(Arguments...), const char* name, Arguments... arguments) {
    if (original == nullptr)
        original = reinterpret_cast<int (*)(Arguments...)>(dlsym(RTLD_NEXT, name));
    return original(arguments...);
}

// Does the same for a function that takes or releases a lock.
template <class Lock>
int call_original(int (*&original)(Lock*), const char* name, Lock* lock) {
    return are_locks_ignored ? 0 : call_in_library(original, name, lock);
}

int try_mutex(pthread_mutex_t* mutex) {
    static int (*original)(pthread_mutex_t*);
    return call_original(original, "pthread_mutex_trylock", mutex);
}

int try_spin_lock(pthread_spinlock_t* lock) {
    static int (*original)(pthread_spinlock_t*);
    return call_original(original, "pthread_spin_trylock", lock);
}

// Returns the result of an attempt. A library may repeat one until it succeeds, while the thread
// that it waits for is stalled or waits for the disk. So a failure lets others run.
int after_attempt(int result, const void* place) {
    if (result != 0) scheduler().interrupt(place, Scheduler::weight_of_retry);
    return result;
}

// Such a mutex tells its owner EDEADLK instead of waiting forever.
bool checks_for_errors(const pthread_mutex_t* mutex) {
    constexpr int bits_of_type = 3;
    return (mutex->__data.__kind & bits_of_type) == PTHREAD_MUTEX_ERRORCHECK;
}

// Answers a call as the C library would return it.
int without_trap(const SystemCall& call) {
    const long result = answer_call(call);
    if (result < 0) errno = static_cast<int>(-result);
    return result < 0 ? -1 : static_cast<int>(result);
}

// The functions for the time of day use this, because a library may have its own clock_gettime().
timespec time_of_day(const void* place) {
    scheduler().interrupt(place);
    return reading_of(CLOCK_REALTIME);
}

}  // namespace

WithoutLocks::WithoutLocks() {
    are_locks_ignored = true;
}

WithoutLocks::~WithoutLocks() {
    are_locks_ignored = false;
}

#pragma GCC visibility push(default)
extern "C" {

// Lets another thread go first if the seed says so, and then locks. Before the caller waits, this
// looks for a deadlock, and notes the mutex, so that other threads can do the same.
[[gnu::weak]] int pthread_mutex_lock(pthread_mutex_t* mutex) noexcept {
    static int (*original)(pthread_mutex_t*);
    scheduler().interrupt(__builtin_return_address(0));
    Thread* const caller = scheduler().running();
    if (caller == nullptr) return call_original(original, __func__, mutex);
    if (const int result = try_mutex(mutex); result != EBUSY) return result;
    if (mutex->__data.__owner == caller->id && checks_for_errors(mutex)) return EDEADLK;
    check_for_deadlock(mutex);
    caller->wanted_mutex = mutex;
    const int result = call_original(original, __func__, mutex);
    caller->wanted_mutex = nullptr;
    return result;
}

[[gnu::weak]] int pthread_mutex_trylock(pthread_mutex_t* mutex) noexcept {
    return after_attempt(try_mutex(mutex), __builtin_return_address(0));
}

[[gnu::weak]] int pthread_mutex_unlock(pthread_mutex_t* mutex) noexcept {
    static int (*original)(pthread_mutex_t*);
    return call_original(original, __func__, mutex);
}

// The seed chooses the next thread, so priorities mean nothing.
[[gnu::weak]] int pthread_mutexattr_setprotocol(pthread_mutexattr_t* /*attributes*/,
                                                int /*protocol*/) noexcept {
    return 0;
}

[[gnu::weak]] int pthread_rwlock_rdlock(pthread_rwlock_t* lock) noexcept {
    static int (*original)(pthread_rwlock_t*);
    scheduler().interrupt(__builtin_return_address(0));
    return call_original(original, __func__, lock);
}

[[gnu::weak]] int pthread_rwlock_wrlock(pthread_rwlock_t* lock) noexcept {
    static int (*original)(pthread_rwlock_t*);
    scheduler().interrupt(__builtin_return_address(0));
    return call_original(original, __func__, lock);
}

[[gnu::weak]] int pthread_rwlock_unlock(pthread_rwlock_t* lock) noexcept {
    static int (*original)(pthread_rwlock_t*);
    return call_original(original, __func__, lock);
}

[[gnu::weak]] int pthread_rwlock_tryrdlock(pthread_rwlock_t* lock) noexcept {
    static int (*original)(pthread_rwlock_t*);
    return after_attempt(call_original(original, __func__, lock), __builtin_return_address(0));
}

[[gnu::weak]] int pthread_rwlock_trywrlock(pthread_rwlock_t* lock) noexcept {
    static int (*original)(pthread_rwlock_t*);
    return after_attempt(call_original(original, __func__, lock), __builtin_return_address(0));
}

[[gnu::weak]] int pthread_spin_lock(pthread_spinlock_t* lock) noexcept {
    while (after_attempt(try_spin_lock(lock), __builtin_return_address(0)) != 0) continue;
    return 0;
}

[[gnu::weak]] int pthread_spin_trylock(pthread_spinlock_t* lock) noexcept {
    return after_attempt(try_spin_lock(lock), __builtin_return_address(0));
}

[[gnu::weak]] int pthread_spin_unlock(pthread_spinlock_t* lock) noexcept {
    static int (*original)(pthread_spinlock_t*);
    return call_original(original, __func__, lock);
}

[[gnu::weak]] int sem_trywait(sem_t* semaphore) noexcept {
    static int (*original)(sem_t*);
    const int result = call_in_library(original, __func__, semaphore);
    return after_attempt(result, __builtin_return_address(0));
}

[[gnu::weak]] int pthread_tryjoin_np(pthread_t thread, void** value) noexcept {
    static int (*original)(pthread_t, void**);
    const int result = call_in_library(original, __func__, thread, value);
    return after_attempt(result, __builtin_return_address(0));
}

// Creates a thread with a larger stack than it asks for. The kit answers a thread's calls on that
// thread's stack, and also names its functions there. A stack of 16 KiB, which is enough on Linux,
// would overflow.
[[gnu::weak]] int pthread_create(pthread_t* thread, const pthread_attr_t* wanted,
                                 void* (*run)(void*), void* argument) noexcept {
    static int (*original)(pthread_t*, const pthread_attr_t*, void* (*)(void*), void*);
    constexpr std::size_t room_for_kit = 1 << 17;
    pthread_attr_t enlarged{};
    if (wanted != nullptr) {
        void* bottom = nullptr;
        std::size_t size = 0;
        pthread_attr_getstack(wanted, &bottom, &size);
        // The C library keeps the top of a stack, which is null unless the caller has provided one.
        const bool has_own_stack = reinterpret_cast<std::uintptr_t>(bottom) + size != 0;
        enlarged = *wanted;
        // The size 0 stands for the default, which is large enough. The caller's own stack can't
        // grow.
        if (size != 0 && !has_own_stack) pthread_attr_setstacksize(&enlarged, size + room_for_kit);
        wanted = &enlarged;
    }
    return call_in_library(original, __func__, thread, wanted, run, argument);
}

[[gnu::weak]] int clock_gettime(clockid_t clock, timespec* reading) noexcept {
    scheduler().interrupt(__builtin_return_address(0));
    return without_trap({SYS_clock_gettime, {clock, as_argument(reading)}});
}

[[gnu::weak]] int gettimeofday(timeval* reading, void* zone) noexcept {
    scheduler().interrupt(__builtin_return_address(0));
    return without_trap({SYS_gettimeofday, {as_argument(reading), as_argument(zone)}});
}

[[gnu::weak]] time_t time(time_t* result) noexcept {
    const time_t seconds = time_of_day(__builtin_return_address(0)).tv_sec;
    if (result != nullptr) *result = seconds;
    return seconds;
}

[[gnu::weak]] int timespec_get(timespec* reading, int base) noexcept {
    if (base != TIME_UTC) return 0;
    *reading = time_of_day(__builtin_return_address(0));
    return base;
}

// The trap would catch these two, too. But they are the most frequent calls of an event loop, and
// a trap takes longer than their work. send() and recv() are left to the trap, because libraries
// use these names for their own functions. The linker doesn't look into an archive for a name that
// has a weak definition, so the library's calls could end up here.
[[gnu::weak]] int epoll_wait(int epoll, epoll_event* found, int most, int milliseconds) {
    // As in the C library, this makes pthread_cancel() send a signal instead of leaving a note.
    int type = 0;
    pthread_setcanceltype(PTHREAD_CANCEL_ASYNCHRONOUS, &type);
    const int count =
        without_trap({SYS_epoll_wait, {epoll, as_argument(found), most, milliseconds}});
    pthread_setcanceltype(type, nullptr);
    return count;
}

[[gnu::weak]] int epoll_ctl(int epoll, int operation, int watched, epoll_event* wanted) noexcept {
    return without_trap({SYS_epoll_ctl, {epoll, operation, watched, as_argument(wanted)}});
}

[[gnu::weak]] int sched_getcpu() noexcept {
    return 0;
}

// NOLINTNEXTLINE(readability-identifier-naming,clang-diagnostic-reserved-identifier)
[[gnu::weak]] void __assert_fail(const char* condition, const char* /*file*/, unsigned /*line*/,
                                 const char* /*function*/) noexcept {
    give_up("assertion", condition);
}

// libstdc++'s random_device asks the processor, which no trap would see.
[[gnu::weak]] unsigned next_of_random_device(void* device) asm("_ZNSt13random_device9_M_getvalEv");
unsigned next_of_random_device(void* /*device*/) {
    return static_cast<unsigned>(scheduler().draw_for_program());
}

}  // extern "C"
#pragma GCC visibility pop

}  // namespace ww::threads
