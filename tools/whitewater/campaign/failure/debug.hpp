// Repeats a failure in this process, and stops for a debugger.
#pragma once

#include <optional>

#include "tools/whitewater/campaign/run_scenarios.hpp"

namespace whitewater::tools {

// Runs the first of `options.scenarios`, and stops just before the call to the Raft in which the
// event happens. Without an event, that is the explanation's cause. Prints the result and returns
// the exit code, unless the Raft ends the process.
int debug_failure(const RunCommandOptions& options, std::optional<sim::Seq> event);

}  // namespace whitewater::tools
