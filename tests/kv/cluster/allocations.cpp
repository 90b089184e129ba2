// Replaces operator new in the whole test program by one that counts calls and bytes.
#include "tests/kv/cluster/allocations.hpp"

#include <malloc.h>

#include <cstdlib>
#include <new>

namespace {

std::uint64_t count = 0;
std::uint64_t bytes = 0;

void release(void* memory) {
    bytes -= malloc_usable_size(memory);
    std::free(memory);
}

}  // namespace

void* operator new(std::size_t size) {
    ++count;
    void* const memory = std::malloc(size == 0 ? 1 : size);
    if (memory == nullptr) throw std::bad_alloc();
    bytes += malloc_usable_size(memory);
    return memory;
}
void operator delete(void* memory) noexcept {
    release(memory);
}
void operator delete(void* memory, std::size_t /*size*/) noexcept {
    release(memory);
}

namespace whitewater::kv {

std::uint64_t allocations() {
    return count;
}

std::uint64_t allocated_bytes() {
    return bytes;
}

}  // namespace whitewater::kv
