// Divides the findings of a run into separate failures, and lets only the judge decide.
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

#include "scenarios/failure/cause/failed_runs.hpp"

namespace whitewater::scenarios {

struct ObservedRun {
    RunResult result{};
    Ingredients ingredients{};  // up to its earliest finding
};

// Repeats the run with these IDs as further known findings, and with no more than this many events.
using Repetition =
    std::function<ObservedRun(const std::set<std::string>& known, std::uint64_t events)>;

enum class Reach : std::uint8_t {
    as_run,     // until each finding of the run is accounted for
    whole_run,  // also those that it would have had if no finding had cut it short
};

// Returns the failures in the order in which they began. Each has its finding, its signs, and what
// it is behind. The last call of `repeat` is the run that got furthest. If `repeat` is empty,
// nothing follows from anything, so each ID is a failure.
std::vector<FailedRun> failures_in(const ObservedRun& run, const Repetition& repeat, Reach reach);

}  // namespace whitewater::scenarios
