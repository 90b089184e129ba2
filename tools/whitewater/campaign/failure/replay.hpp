// Repeats a saved failure with today's code, and says whether it is still there.
#pragma once

#include "tools/whitewater/campaign/failure/to_shrink.hpp"
#include "tools/whitewater/campaign/run_scenarios.hpp"

namespace whitewater::tools {

// Adds the other forms of the failure that the folder has. The shrunk one comes last.
std::vector<Diagnostic> add_other_forms(const FailureFolder& folder, const Words& setup,
                                        std::vector<scenarios::Scenario>& forms);

// Runs the first of `options.scenarios` and, if the failure is gone, the other forms. Prints the
// result and returns the exit code.
int replay(const FailureFile& failure, const RunCommandOptions& options);

}  // namespace whitewater::tools
