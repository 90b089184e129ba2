// Counts memory allocations and their bytes.
#pragma once

#include <cstdint>

namespace whitewater::kv {

// Returns how often this process has called operator new.
std::uint64_t allocations();

// Returns the size of all memory that came from operator new and wasn't deleted yet.
std::uint64_t allocated_bytes();

}  // namespace whitewater::kv
