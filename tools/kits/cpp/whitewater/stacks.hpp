// Names the functions on the caller's stack.
#pragma once

#include <cstdint>
#include <whitewater/crashes.hpp>

namespace ww::internal {

// Returns at most `most` names without their parameters. It leaves out the kit, the standard
// library, and all other files, whose names wouldn't tell the place.
Stack functions_on_stack(std::size_t most = 32);

// Returns the lambda with which the caller's std::thread was started, or an empty string. The
// compiler usually inlines that lambda into the standard library, so functions_on_stack() lacks it.
std::string inlined_function_of_thread();

// The adapter's program or shared object.
struct OwnFile {
    const char* bytes = nullptr;  // null: it can't be read
    std::uintptr_t loaded_at = 0;
};

// An adapter with threads defines this in threads/kernel.cpp, and another in without_threads.cpp.
OwnFile map_own_file();

}  // namespace ww::internal
