// A campaign without a folder: runs one scenario after the other, and prints the results.
#pragma once

#include "tools/whitewater/options/command_options.hpp"

namespace whitewater::tools {

// Runs every scenario with all its seeds, each run in a worker process. Returns the exit code of
// the worst verdict. The output doesn't depend on the number of jobs.
int run_scenarios(const RunCommandOptions& options);

}  // namespace whitewater::tools
