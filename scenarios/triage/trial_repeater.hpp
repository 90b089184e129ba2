// Repeats a trial that has reached its own, tighter limit of events, with the scenario's limit.
//
// A change lets a restarted server stay silent, so its run has 80 events. The healthy base ticks
// each millisecond, and is stopped after 50,320. That says nothing about the base, which passes if
// it may go on. See Classification.TheOtherVersionMayReachALimit.
#pragma once

#include <utility>

#include "scenarios/triage/version.hpp"

namespace whitewater::scenarios {

class TrialRepeater {
  public:
    // A run that never ends takes minutes to reach the scenario's limit. So the repetitions stop
    // once such runs have wasted `budget` events, and later trials stay inconclusive.
    explicit TrialRepeater(std::uint64_t budget) : budget_(budget) {}

    // Replaces `result`, which is that of `trial`. Returns false if it is still cut short by the
    // trial's limit, because the budget is spent, or after Ctrl-C.
    bool complete(RaftVersion& version, Trial trial, RunResult& result) {
        if (!has_reached_event_limit(result) || result.figures.records < trial.most_events)
            return true;
        if (wasted_ >= budget_) return false;
        trial.most_events = no_tighter_limit;
        std::vector<RunResult> repeated = version.run({trial});
        if (repeated.empty()) return false;
        result = std::move(repeated.front());
        if (has_reached_event_limit(result)) wasted_ += result.figures.records;
        return true;
    }

  private:
    std::uint64_t budget_;
    std::uint64_t wasted_ = 0;
};

}  // namespace whitewater::scenarios
