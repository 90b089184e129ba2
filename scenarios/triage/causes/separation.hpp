// Divides the findings of a run into separate failures, by the same rules as --known.
//
// Does the stale read at 86 s follow from the unsaved vote at 4 s? To find out, this repeats the
// run with that vote as a known finding. What the judge then excuses belongs to the vote. What
// remains is another failure, which begins with its own earliest finding. So "follows from" means
// the same in a summary, for a [[known]] entry, and for --known.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "scenarios/triage/causes/failed_runs.hpp"

namespace whitewater::scenarios {

struct ObservedRun {
    RunResult result{};
    Ingredients ingredients{};  // what the run had up to its earliest finding
};

// Repeats the run with these IDs as further known findings, and with no more than this many events.
using RerunFunction =
    std::function<ObservedRun(const std::set<std::string>& known, std::uint64_t events)>;

// How far failures_in() looks.
enum class SeparationScope : std::uint8_t {
    as_run,     // stop once each finding of the original run belongs to a failure
    whole_run,  // also look for failures after the finding that ended the original run
};

// Returns the separate failures of a run in the order in which they began, with `finding`,
// `pattern`, and `behind` filled in. The last call of `repeat` is the run that got furthest. If
// `repeat` is empty, consequences can't be identified, so each finding ID becomes a failure of its
// own.
std::vector<FailedRun> failures_in(const ObservedRun& run, const RerunFunction& repeat,
                                   SeparationScope scope);

}  // namespace whitewater::scenarios
