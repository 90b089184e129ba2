// The names of the system calls of Linux on x86-64.
#pragma once

#include <string>

namespace ww::threads {

// Returns a name such as "signalfd4". A call that is newer than Linux 6.1 is named by its number.
std::string name_of_call(long number);

}  // namespace ww::threads
