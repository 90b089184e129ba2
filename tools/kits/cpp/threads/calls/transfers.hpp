// The calls that move bytes through a descriptor.
#pragma once

#include <threads/kernel.hpp>

namespace ww::threads {

// Answers read, readv, recvfrom, and recvmsg.
long read_from_descriptor(const SystemCall& call);

// Answers write, writev, sendto, and sendmsg.
long write_to_descriptor(const SystemCall& call);

}  // namespace ww::threads
