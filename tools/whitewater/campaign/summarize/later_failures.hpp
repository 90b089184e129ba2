// Lists each run once, under its first failure.
#pragma once

#include <vector>

#include "scenarios/triage/causes/failed_runs.hpp"
#include "tools/whitewater/summary/digest.hpp"

namespace whitewater::tools {

// Tells each entry what came later in its runs, and in how many runs it came later itself.
// REQUIRES: `groups[i]` has the failures of `entries[i]`.
void add_later_failures(const std::vector<scenarios::RunList>& groups,
                        std::vector<ListedFailure>& entries);

}  // namespace whitewater::tools
