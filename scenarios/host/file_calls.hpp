// The system calls that write files. Tests replace them to simulate a full disk or a power failure.
#pragma once

#include <fcntl.h>
#include <unistd.h>

#include <cstdio>
#include <functional>

namespace whitewater::host {

// Each function returns and sets errno like the system call of that name, which is its default.
struct FileCalls {
    std::function<int(const char* path, int flags, mode_t mode)> open = ::open;
    std::function<ssize_t(int descriptor, const void* bytes, std::size_t size)> write = ::write;
    std::function<int(int descriptor)> fsync = ::fsync;
    std::function<int(int descriptor)> close = ::close;
    std::function<int(const char* from, const char* to)> rename = ::rename;
};

// Returns the calls that FileWriter uses.
inline FileCalls& file_calls() {
    static FileCalls calls;
    return calls;
}

}  // namespace whitewater::host
