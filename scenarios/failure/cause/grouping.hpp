// Sorts failed runs by their causes, and needs only one shrunk run for each.
//
// A random run uses many features that its failure doesn't need, and a shrunk one uses few. So we
// shrink one run, and take its feature that is most common among the runs with the same earliest
// finding. All runs with that feature form a group. One of the remaining runs is the next example.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "scenarios/failure/cause/cause.hpp"
#include "scenarios/failure/cause/failed_runs.hpp"

namespace whitewater::scenarios {

struct CauseGroup {
    FailureCause cause{};  // the caller fills in `rate.of`
    RunList runs{};
    const FailedRun* example = nullptr;
    // The example's features, options, and circumstances after shrinking.
    std::optional<Ingredients> shrunk{};
};

// Shrinks the run, and returns its remaining features, options, and circumstances. Returns nullopt
// if it can't be shrunk.
using ShrunkIngredients = std::function<std::optional<Ingredients>(const FailedRun&)>;

// Returns one group for each cause, those with the most frequent finding ID first. Examples are
// taken from the front of `runs`, so put the best ones there.
std::vector<CauseGroup> group_by_cause(const RunList& runs, const ShrunkIngredients& shrink);

}  // namespace whitewater::scenarios
