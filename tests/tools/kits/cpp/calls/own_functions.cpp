// A library that defines functions of the C library, as one with fibers does. The kit replaces
// these names, too. Nothing but those names refers to this file.
#include <dlfcn.h>
#include <netdb.h>
#include <pthread.h>
#include <sys/socket.h>

#include <cstdio>
#include <ctime>

namespace {

// Returns the C library's function, after printing its name for the first call.
template <auto& own>
auto original(const char* name) {
    static decltype(&own) found = nullptr;
    if (found != nullptr) return found;
    found = reinterpret_cast<decltype(&own)>(dlsym(RTLD_NEXT, name));
    std::printf("the library's own %s\n", name);
    return found;
}

}  // namespace

#pragma GCC visibility push(default)  // for the calls of libstdc++
extern "C" {

ssize_t send(int socket, const void* bytes, size_t size, int flags) {
    return original<send>(__func__)(socket, bytes, size, flags);
}

ssize_t recv(int socket, void* bytes, size_t size, int flags) {
    return original<recv>(__func__)(socket, bytes, size, flags);
}

int clock_gettime(clockid_t clock, timespec* reading) noexcept {
    return original<clock_gettime>(__func__)(clock, reading);
}

int pthread_rwlock_unlock(pthread_rwlock_t* lock) noexcept {
    return original<pthread_rwlock_unlock>(__func__)(lock);
}

hostent* gethostbyname(const char* /*name*/) {
    return nullptr;
}

}  // extern "C"
#pragma GCC visibility pop
