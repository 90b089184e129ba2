// Lets a failure's folder stand for the trace of its run.
#pragma once

#include <string>
#include <vector>

#include "sim/base/result.hpp"

namespace whitewater::tools {

// Replaces each failure's folder by the trace of its shrunk run or, if it has none, by that of the
// run as it was found. Returns an error for each folder without a trace.
std::vector<Diagnostic> use_traces_of_folders(std::vector<std::string>& files);

}  // namespace whitewater::tools
