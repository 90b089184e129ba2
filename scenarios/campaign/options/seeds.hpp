// Parses the seeds for a run.
#pragma once

#include <boost/program_options.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/language/scenario.hpp"
#include "sim/base/result.hpp"

namespace whitewater::campaign {

// A range of seeds, both ends inclusive.
struct Seeds {
    std::uint64_t first = 1;
    std::uint64_t last = 1;
    friend bool operator==(const Seeds&, const Seeds&) = default;
};

// Add --seed and --seeds, and return what was given. Both at once are a mistake.
void add_seed_options(boost::program_options::options_description& options);
std::optional<Seeds> seeds_given(const boost::program_options::variables_map& given,
                                 std::vector<Diagnostic>& errors);

// Returns the seed of the scenario, or those of its `must violate`.
Seeds own_seeds(const scenarios::Scenario& scenario);

// Parses "7" or "1..1000", the value of `option`.
Result<Seeds> parse_seeds(const std::string& option, const std::string& text);
// Returns "seed 7" or "seeds 1..1000".
std::string to_text(const Seeds& seeds);

}  // namespace whitewater::campaign
