// Pipes between the threads of one server.
#pragma once

#include <threads/kernel.hpp>

namespace ww::threads {

// Answers pipe and pipe2.
long make_pipe(const SystemCall& call);

}  // namespace ww::threads
