// Reports on the shards of a campaign as if one machine had run them all.
#pragma once

#include <string>

#include "tools/whitewater/support/words.hpp"

namespace whitewater::tools {

// Prints the report and returns the exit code. REQUIRES: there is at least one folder.
int merge_shards(const Words& folders, const std::string& junit_file);

}  // namespace whitewater::tools
