// Takes the kernel's place for the server's code.
#pragma once

namespace ww::threads {

// From now on, the core answers each system call of the process. Returns false if the kernel can't
// trap them.
bool simulate_system_calls();

}  // namespace ww::threads
