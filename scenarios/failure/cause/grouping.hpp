// Sorts failed runs by their causes, and needs only one shrunk run for each.
//
// A random run has many ingredients that its failure doesn't need, and a shrunk one has few. So we
// shrink one run, and take its feature that is most common among the runs with the same symptom.
// All runs with that feature form a group. One of the remaining runs becomes the next example.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "scenarios/failure/cause/cause.hpp"
#include "scenarios/failure/cause/failed_runs.hpp"

namespace whitewater::scenarios {

struct CauseGroup {
    Cause cause{};  // the caller fills in `rate.of`
    RunList runs{};
    const FailedRun* example = nullptr;
    std::optional<Ingredients> shrunk{};  // the example's ingredients after shrinking
};

// Returns the ingredients of the run after shrinking it, or nullopt if that isn't possible.
using ShrunkIngredients = std::function<std::optional<Ingredients>(const FailedRun&)>;

// Returns one group for each cause, the most frequent symptom first. Examples are taken from the
// front of `runs`, so put the best ones there.
std::vector<CauseGroup> group_by_cause(const RunList& runs, const ShrunkIngredients& shrink);

}  // namespace whitewater::scenarios
