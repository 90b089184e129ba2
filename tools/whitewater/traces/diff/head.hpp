// The first lines of a comparison: what was run, and how the scenarios differ.
#pragma once

#include <string>
#include <vector>

#include "sim/trace.hpp"
#include "tools/whitewater/traces/diff/diff.hpp"

namespace whitewater::tools {

// Returns lines for both runs and for differences in version, seed, and scenario.
std::vector<std::string> head_lines(const sim::Trace& a, const sim::Trace& b,
                                    const DiffOptions& options);

}  // namespace whitewater::tools
