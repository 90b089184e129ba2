// Decides which failures of a test have the same cause as one that `whitewater keep` has saved.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "scenarios/failure/project/retry.hpp"
#include "tools/whitewater/campaign/runs.hpp"
#include "tools/whitewater/report/digest.hpp"

namespace whitewater::tools {

class KnownCauses {
  public:
    // `plan` must outlive this object.
    // REQUIRES: it lists a scenario for each failure that `whitewater keep` has saved, named after
    // that failure's folder.
    explicit KnownCauses(const Plan& plan) : plan_(plan) {}

    // Notes the result of running a saved failure's example again. If it no longer fails, other
    // runs with its cause don't count as known.
    void add(const scenarios::KeptFailure& kept, const scenarios::KeptExample& example,
             const scenarios::RetryResult& trial);

    // Removes the failures that a [[known]] entry covers. The others still fail the run.
    void apply_to(RunRecord& record);

    // Returns a summary entry for each saved failure that is known, gone, or back.
    std::vector<ListedFailure> listed() const;
    // Returns a sentence on how a new failure differs from a saved one that began with the same ID.
    // Returns an empty string if there is none.
    std::string difference_from_kept(const scenarios::FailurePattern& pattern) const;

  private:
    // An example, saved by `whitewater keep`, that still fails as it did.
    struct StillFailing {
        const scenarios::KeptFailure* kept = nullptr;
        scenarios::Cause cause;
        std::uint64_t random_runs = 0;  // the random runs that failed with its cause
    };
    // The summary's entry for a saved failure, and the IDs and scenarios of the runs with its
    // cause.
    struct CoveredRuns {
        ListedFailure entry;
        std::set<std::string> ids{};
        std::set<std::size_t> scenarios{};
    };

    const scenarios::KeptFailure* kept_failure_covering(const scenarios::FailedRun& failed);

    const Plan& plan_;
    std::vector<StillFailing> still_failing_;  // the most specific cause first
    std::map<const scenarios::KeptFailure*, CoveredRuns> covered_;
    std::uint64_t random_runs_ = 0;
};

}  // namespace whitewater::tools
