// The calls on which the C library builds threads, mutexes, and condition variables.
#pragma once

#include <memory>
#include <string_view>
#include <threads/descriptor.hpp>

namespace ww::threads {

// These answer clone, exit, futex, set_robust_list, sched_yield, and prctl.
long clone_thread(const SystemCall& call);
long end_thread(const SystemCall& call);
long use_futex(const SystemCall& call);
long note_robust_list(const SystemCall& call);
long yield_thread(const SystemCall& call);
long control_process(const SystemCall& call);

// Opens the file in /proc through which one thread names another. Returns null for another path.
std::shared_ptr<Descriptor> open_name_of_thread(std::string_view path);

}  // namespace ww::threads
