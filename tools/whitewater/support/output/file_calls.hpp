// The system calls that write files. Tests replace them to simulate a full disk or a power failure.
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <functional>

namespace whitewater::tools {

// Each function returns and sets errno like the system call of that name.
struct FileCalls {
    FileCalls();  // uses the system's

    std::function<int(const char* path, int flags, mode_t mode)> open;
    std::function<ssize_t(int descriptor, const void* bytes, std::size_t size)> write;
    std::function<int(int descriptor)> fsync;
    std::function<int(int descriptor)> close;
    std::function<int(const char* from, const char* to)> rename;
};

// Returns the calls that FileWriter uses.
FileCalls& file_calls();

}  // namespace whitewater::tools
