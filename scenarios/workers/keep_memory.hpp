// Sets up the allocator for a process that does one run after another.
#pragma once

#include <malloc.h>

namespace whitewater::workers {

// Otherwise each run returns its memory to the kernel, and the next one waits for new pages. That
// takes a tenth of the time of a long run. The process keeps no more than its largest run needed.
inline void keep_memory_between_runs() {
    ::mallopt(M_TRIM_THRESHOLD, 1 << 30);
    ::mallopt(M_MMAP_THRESHOLD, 4 << 20);
}

}  // namespace whitewater::workers
