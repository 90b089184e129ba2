// Lists the calls to the Raft under test, with what it did in each.
#pragma once

#include <cstddef>
#include <string>

#include "scenarios/failure/recorded_run.hpp"

namespace whitewater::scenarios {

// Returns the calls in their order, and between them the faults, operations, and violations. Calls
// that change nothing and repeat an earlier one are only counted. If the rest has more than
// `most_bytes`, the calls that are farthest from the cause are left out. `mark` follows the call of
// the cause. REQUIRES: the run has a finding, and most_bytes >= 20'000, which is enough for the
// calls around the cause.
std::string call_list(const RecordedRun& run, const std::string& mark, std::size_t most_bytes);

}  // namespace whitewater::scenarios
