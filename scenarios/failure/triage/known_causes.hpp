// Decides which failures have the same cause as one that `whitewater keep` has saved.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "scenarios/failure/cause/failed_runs.hpp"
#include "scenarios/failure/project/kept_failure.hpp"

namespace whitewater::scenarios {

class KnownCauses {
  public:
    // Notes the cause with which an example of `kept` still fails. `kept` must outlive this object.
    void add(const KeptFailure& kept, const FailureCause& cause);
    // Counts a run of the search, whether it has failed or not.
    void count_random_run() { ++random_runs_; }

    // Returns the kept failure that covers this one, or null, and counts it. `scenario` is the name
    // of the run's scenario, which for the rerun of a kept failure is its folder. A bug of one
    // version covers no failure for which `is_of_upgrade` returns true.
    const KeptFailure* owner_of(const FailedRun& failed, const std::string& scenario,
                                const std::function<bool()>& is_of_upgrade = {});

    // Returns a sentence on how a new failure differs from a saved one that began with the same ID.
    // Returns an empty string if there is none.
    std::string difference_from_kept(const FailurePattern& pattern) const;

  private:
    // An example that still fails as it did.
    struct StillFailing {
        const KeptFailure* kept = nullptr;
        FailureCause cause;
        std::uint64_t random_runs = 0;  // the random runs that failed with its cause
    };

    std::vector<StillFailing> still_failing_;  // the most specific cause first
    std::uint64_t random_runs_ = 0;
};

}  // namespace whitewater::scenarios
