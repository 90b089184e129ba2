// Lets a failure's folder stand for the trace of its run.
#pragma once

#include <string>
#include <vector>

#include "sim/base/result.hpp"
#include "tools/whitewater/support/words.hpp"

namespace whitewater::tools {

bool is_failure_folder(const std::string& path);

// Returns which file is missing and what to do, if `path` is an incomplete folder of a failure.
// Otherwise returns "".
std::string file_that_failure_lacks(const std::string& path);

// Replaces each failure's folder by the trace of its shrunk run or, if it has none, by that of the
// run as it was found. Returns an error for each folder without a trace.
std::vector<Diagnostic> use_traces_of_folders(Words& files);

}  // namespace whitewater::tools
