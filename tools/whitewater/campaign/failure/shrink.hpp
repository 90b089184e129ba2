// Shrinks a failure that the user has named.
#pragma once

#include "tools/whitewater/campaign/failure/to_shrink.hpp"

namespace whitewater::tools {

// Writes the shortest scenario to `output`, or prints it if that is empty. Returns the exit code.
int shrink_failure(const FailureFile& file, const SimulationOptions& options,
                   const std::string& output);

}  // namespace whitewater::tools
