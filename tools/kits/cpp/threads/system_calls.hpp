// Takes the kernel's place for the server's code.
#pragma once

#include <threads/kernel.hpp>

namespace ww::threads {

// From now on, the core answers each system call of the process. Returns false if the kernel can't
// trap them.
bool simulate_system_calls();

// Returns the result of a call, or refuses it. An error is negative.
long answer_call(const SystemCall& call);

}  // namespace ww::threads
