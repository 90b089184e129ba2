// The machine that a server sees. It is the same everywhere, and has two processors and 8 GiB.
#pragma once

#include <threads/kernel.hpp>
#include <threads/scheduler.hpp>

namespace ww::threads {

inline constexpr int process_id = 1;

// Returns 0 in a global constructor and in status().
inline int id_of_running_thread() {
    const Thread* const running = scheduler().running();
    return running == nullptr ? 0 : running->id;
}

// Moves the heap to addresses that are the same in each process.
void leave_random_heap();

// Returns `size`.
long fill_randomly(char* bytes, std::size_t size);

// These answer mmap, mremap, mprotect, getrandom, sched_getaffinity, getcpu, getrusage, sysinfo,
// and prlimit64.
long map_memory(const SystemCall& call);
long remap_memory(const SystemCall& call);
long protect_memory(const SystemCall& call);
long draw_random_bytes(const SystemCall& call);
long tell_processors(const SystemCall& call);
long tell_current_processor(const SystemCall& call);
long tell_usage(const SystemCall& call);
long tell_memory(const SystemCall& call);
long use_limit(const SystemCall& call);

}  // namespace ww::threads
