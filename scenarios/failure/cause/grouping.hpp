// Sorts failed runs by their causes, and needs only one shrunk run for each.
//
// A random run has many ingredients that its failure doesn't need, and a shrunk one has few. So a
// shrunk run claims all runs with its symptom and its most widespread feature. If runs are left,
// they fail without that feature, and one of them becomes the next example.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "scenarios/failure/cause/cause.hpp"
#include "scenarios/failure/cause/failed_runs.hpp"

namespace whitewater::scenarios {

struct CauseGroup {
    Cause cause{};  // without `rate.of`
    RunList runs{};
    const FailedRun* example = nullptr;
    std::optional<Ingredients> shrunk{};  // those of the shrunk example
};

// Returns the ingredients of the run after shrinking it, or nullopt if that isn't possible.
using ShrunkIngredients = std::function<std::optional<Ingredients>(const FailedRun&)>;

// `runs` has the best examples first.
std::vector<CauseGroup> group_by_cause(const RunList& runs, const ShrunkIngredients& shrink);

}  // namespace whitewater::scenarios
