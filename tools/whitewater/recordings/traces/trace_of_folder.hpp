// Lets a failure's folder stand for the trace of its run.
#pragma once

#include <vector>

#include "sim/base/result.hpp"
#include "tools/whitewater/support/words.hpp"

namespace whitewater::tools {

// Replaces each failure's folder by the trace of its shrunk run or, if it has none, by that of the
// run as it was found. Returns an error for each folder without a trace.
std::vector<Diagnostic> use_traces_of_folders(Words& files);

}  // namespace whitewater::tools
