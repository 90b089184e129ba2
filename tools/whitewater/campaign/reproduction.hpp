// The command that repeats a run.
#pragma once

#include <string>

#include "tools/whitewater/campaign/run_scenarios.hpp"

namespace whitewater::tools {

// Returns "whitewater run FILE --seed N" with all options that can change a run or its verdict,
// quoted for a shell.
std::string command_to_run(const RunCommandOptions& options, const std::string& file,
                           const Seeds& seeds);
// Does the same for a scenario that Whitewater wrote, which already has the settings.
std::string command_to_run_saved(const SimulationOptions& options, const std::string& file,
                                 std::uint64_t seed);

}  // namespace whitewater::tools
