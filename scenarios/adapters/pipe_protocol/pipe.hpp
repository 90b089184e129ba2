// A Raft in another program, which speaks the protocol of tools/docs/formats.md.
#pragma once

#include <string>

#include "raft/guest/whitewater.h"
#include "scenarios/adapters/note.hpp"
#include "sim/base/result.hpp"

namespace whitewater::adapters {

// Only this many of the latest results of open_pipe() stay valid.
inline constexpr std::size_t most_open_pipes = 16;

// Starts the command to ask for its name, and returns an adapter for it. Each process that uses the
// adapter starts the command again, once for all servers. Findings call the program `name` or, if
// that is empty, by its command.
Result<const ww_raft*> open_pipe(const std::string& command, const std::string& name = "",
                                 const OnNote& on_note = {});

// Asks the program that was opened last to save its counters of coverage in the folder, unless it
// has just ended.
void save_coverage(const std::string& folder, const OnNote& on_failure);

}  // namespace whitewater::adapters
