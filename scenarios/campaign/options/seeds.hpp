// Parses the seeds for a run.
#pragma once

#include <cstdint>
#include <string>

#include "scenarios/language/scenario.hpp"
#include "sim/base/result.hpp"

namespace whitewater::campaign {

// A range of seeds, both ends inclusive.
struct Seeds {
    std::uint64_t first = 1;
    std::uint64_t last = 1;
    friend bool operator==(const Seeds&, const Seeds&) = default;
};

// Returns the seed of the scenario, or those of its `must violate`.
Seeds own_seeds(const scenarios::Scenario& scenario);

// Parses "7" or "1..1000", the value of `option`.
Result<Seeds> parse_seeds(const std::string& option, const std::string& text);
// Returns "seed 7" or "seeds 1..1000".
std::string to_text(const Seeds& seeds);

}  // namespace whitewater::campaign
