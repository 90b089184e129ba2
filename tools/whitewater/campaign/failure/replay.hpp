// Repeats a saved failure with today's code, and says whether it is still there.
#pragma once

#include "tools/whitewater/campaign/failure/to_shrink.hpp"
#include "tools/whitewater/campaign/run_scenarios.hpp"

namespace whitewater::tools {

// Adds the other forms of the failure that the folder has. The shrunk one comes last.
std::vector<Diagnostic> add_other_forms(const FailureFolder& folder, const Words& setup,
                                        std::vector<scenarios::Scenario>& forms);

// Shows the shrunk run, which is the last of `options.scenarios`, unless only another form still
// fails. The first one is the run as it was found. If there is no shrunk run, both failures are the
// same. Prints the result and returns the exit code.
int replay(const FailureFile& found, const FailureFile& shrunk, const RunCommandOptions& options);

}  // namespace whitewater::tools
