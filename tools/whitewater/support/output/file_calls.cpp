// Calls the system.
#include "tools/whitewater/support/output/file_calls.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cstdio>

namespace whitewater::tools {

FileCalls::FileCalls()
    : open([](const char* path, int flags, mode_t mode) { return ::open(path, flags, mode); }),
      write(::write),
      fsync(::fsync),
      close(::close),
      rename([](const char* from, const char* to) { return std::rename(from, to); }) {}

FileCalls& file_calls() {
    static FileCalls calls;
    return calls;
}

}  // namespace whitewater::tools
