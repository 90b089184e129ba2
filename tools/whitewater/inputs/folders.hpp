// Finds the files in a folder that may be worth checking.
#pragma once

#include <string>
#include <vector>

#include "sim/base/result.hpp"

namespace whitewater::tools {

// Returns the files in the folder and below it, sorted, without litter and without following
// links to folders. Jepsen saves each history up to three times, so a folder with its history.edn,
// history.txt, or jepsen.log stands for the first of these.
Result<std::vector<std::string>> files_in_folder(const std::string& folder);

}  // namespace whitewater::tools
