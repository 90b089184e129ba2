// Replaces functions of the C library that make no system call, or only do under contention,
// and the most frequent others. The program's definitions win over those of shared libraries, also
// for their own calls.
#include <dlfcn.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>

#include <cerrno>
#include <threads/clocks.hpp>
#include <threads/descriptor.hpp>
#include <threads/endings.hpp>
#include <threads/replaced_functions.hpp>

namespace ww::threads {

namespace {

bool are_locks_ignored = false;

// Calls the C library's own function. `original` remembers where that is.
template <class Lock>
int call_original(int (*&original)(Lock*), const char* name, Lock* lock) {
    if (are_locks_ignored) return 0;
    if (original == nullptr) original = reinterpret_cast<int (*)(Lock*)>(dlsym(RTLD_NEXT, name));
    return original(lock);
}

int try_mutex(pthread_mutex_t* mutex) {
    static int (*original)(pthread_mutex_t*);
    return call_original(original, "pthread_mutex_trylock", mutex);
}

// Answers a call that only a simulated descriptor has, as the C library would return it.
int without_trap(const SystemCall& call) {
    const long result = answer_for_descriptor(call).value_or(-EBADF);
    if (result < 0) errno = static_cast<int>(-result);
    return result < 0 ? -1 : static_cast<int>(result);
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

int pthread_mutex_lock(pthread_mutex_t* mutex) noexcept {
    static int (*original)(pthread_mutex_t*);
    scheduler().interrupt(__builtin_return_address(0));
    Thread* const caller = scheduler().running();
    if (caller == nullptr) return call_original(original, __func__, mutex);
    if (const int result = try_mutex(mutex); result != EBUSY) return result;
    check_for_deadlock(mutex);
    caller->wanted_mutex = mutex;
    const int result = call_original(original, __func__, mutex);
    caller->wanted_mutex = nullptr;
    return result;
}

// Some libraries spin on this while the owner waits for the disk, so a failure lets others run.
int pthread_mutex_trylock(pthread_mutex_t* mutex) noexcept {
    const int result = try_mutex(mutex);
    if (result != 0) scheduler().interrupt(__builtin_return_address(0), Scheduler::weight_of_retry);
    return result;
}

int pthread_mutex_unlock(pthread_mutex_t* mutex) noexcept {
    static int (*original)(pthread_mutex_t*);
    return call_original(original, __func__, mutex);
}

// The seed chooses the next thread, so priorities mean nothing.
int pthread_mutexattr_setprotocol(pthread_mutexattr_t* /*attributes*/, int /*protocol*/) noexcept {
    return 0;
}

int pthread_rwlock_rdlock(pthread_rwlock_t* lock) noexcept {
    static int (*original)(pthread_rwlock_t*);
    scheduler().interrupt(__builtin_return_address(0));
    return call_original(original, __func__, lock);
}

int pthread_rwlock_wrlock(pthread_rwlock_t* lock) noexcept {
    static int (*original)(pthread_rwlock_t*);
    scheduler().interrupt(__builtin_return_address(0));
    return call_original(original, __func__, lock);
}

int pthread_rwlock_unlock(pthread_rwlock_t* lock) noexcept {
    static int (*original)(pthread_rwlock_t*);
    return call_original(original, __func__, lock);
}

int clock_gettime(clockid_t clock, timespec* reading) noexcept {
    scheduler().interrupt(__builtin_return_address(0));
    *reading = reading_of(clock);
    return 0;
}

int gettimeofday(timeval* reading, void* /*zone*/) noexcept {
    timespec exact{};
    clock_gettime(CLOCK_REALTIME, &exact);
    *reading = {exact.tv_sec, exact.tv_nsec / 1'000};
    return 0;
}

time_t time(time_t* result) noexcept {
    timespec exact{};
    clock_gettime(CLOCK_REALTIME, &exact);
    if (result != nullptr) *result = exact.tv_sec;
    return exact.tv_sec;
}

int timespec_get(timespec* reading, int base) noexcept {
    clock_gettime(CLOCK_REALTIME, reading);
    return base;
}

// The trap would catch these four, too. But they are the most frequent calls of an event loop, and
// a trap takes longer than their work.
int epoll_wait(int epoll, epoll_event* found, int most, int milliseconds) {
    return without_trap({SYS_epoll_wait, {epoll, as_argument(found), most, milliseconds}});
}

int epoll_ctl(int epoll, int operation, int watched, epoll_event* wanted) noexcept {
    return without_trap({SYS_epoll_ctl, {epoll, operation, watched, as_argument(wanted)}});
}

ssize_t recv(int from, void* bytes, size_t size, int flags) {
    return without_trap({SYS_recvfrom, {from, as_argument(bytes), static_cast<long>(size), flags}});
}

ssize_t send(int to, const void* bytes, size_t size, int flags) {
    return without_trap({SYS_sendto, {to, as_argument(bytes), static_cast<long>(size), flags}});
}

int sched_getcpu() noexcept {
    return 0;
}

// NOLINTNEXTLINE(readability-identifier-naming,clang-diagnostic-reserved-identifier)
void __assert_fail(const char* condition, const char* /*file*/, unsigned /*line*/,
                   const char* /*function*/) noexcept {
    crash("assertion", condition);
}

// libstdc++'s random_device asks the processor, which no trap would see.
unsigned next_of_random_device(void* device) asm("_ZNSt13random_device9_M_getvalEv");
unsigned next_of_random_device(void* /*device*/) {
    return static_cast<unsigned>(scheduler().draw_for_program());
}

}  // extern "C"
#pragma GCC visibility pop

}  // namespace ww::threads
