// Puts large blocks of memory into huge pages. A history of a million operations fills hundreds of
// thousands of normal pages, and the kernel takes longer to provide them than we take to judge it.
#include <malloc.h>
#include <sys/mman.h>
#include <unistd.h>

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <new>

namespace {

constexpr std::size_t huge_page = std::size_t{2} << 20;

// Does the same for the heap of small blocks, once that is large. It then grows in large steps,
// because the advice helps only where nothing was written yet.
void follow_heap() {
    constexpr int step = 32 << 20;
    static std::atomic<char*> advised = static_cast<char*>(::sbrk(0)) + step;
    char* const end = static_cast<char*>(::sbrk(0));
    if (end <= advised) return;
    char* begin = advised.exchange(end);
    begin -= reinterpret_cast<std::uintptr_t>(begin) % huge_page;
    ::mallopt(M_TOP_PAD, step);
    if (begin < end) ::madvise(begin, static_cast<std::size_t>(end - begin), MADV_HUGEPAGE);
}

void* allocate(std::size_t size) {
    if (size >= 512) follow_heap();  // that is often enough, and most blocks are smaller
    if (size < 2 * huge_page) return std::malloc(size);
    const std::size_t whole_pages = (size + huge_page - 1) / huge_page * huge_page;
    void* const block = std::aligned_alloc(huge_page, whole_pages);
    if (block != nullptr) ::madvise(block, whole_pages, MADV_HUGEPAGE);  // only advice: it may fail
    return block;
}

}  // namespace

// These replace the functions of the standard library in the whole program.
void* operator new(std::size_t size) {
    void* const block = allocate(size);
    if (block == nullptr) throw std::bad_alloc();
    return block;
}
// A sanitizer has its own version of this one, whose blocks must not reach our delete.
void* operator new(std::size_t size, const std::nothrow_t&) noexcept {
    return allocate(size);
}
void operator delete(void* block) noexcept {
    std::free(block);
}
void operator delete(void* block, std::size_t) noexcept {
    std::free(block);
}
