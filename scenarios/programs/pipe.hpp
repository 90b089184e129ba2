// A Raft in another program, which speaks the protocol of tools/docs/formats.md.
#pragma once

#include <string>

#include "raft/guest/whitewater.h"
#include "sim/base/result.hpp"

namespace whitewater::programs {

// Starts the command to ask for its name, and returns an adapter for it. Each process that uses the
// adapter starts the command again, once for all servers. Only the last three adapters stay valid.
// Findings call the program `name` or, if that is empty, by its command.
Result<const ww_raft*> open_pipe(const std::string& command, const std::string& name = "");

// Asks the program that was opened last to save its counters of coverage in the folder, unless it
// has just ended.
void save_coverage(const std::string& folder);

}  // namespace whitewater::programs
