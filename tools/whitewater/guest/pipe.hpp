// A Raft in another program, which speaks the protocol of tools/docs/adapters.md.
#pragma once

#include <string>

#include "raft/guest/whitewater.h"
#include "sim/base/result.hpp"

namespace whitewater::tools {

// Starts the command to ask for its name, and returns an adapter for it. Each process that uses the
// adapter starts the command again, once for all servers. There can be only one such adapter.
Result<const ww_raft*> open_pipe(const std::string& command);

}  // namespace whitewater::tools
