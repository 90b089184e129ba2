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
    // The plan has a scenario for each kept failure, with the name of its folder, and must outlive
    // this object.
    explicit KnownCauses(const Plan& plan) : plan_(plan) {}

    // Notes the result of running a kept example again. If it no longer fails, its cause excuses no
    // other run.
    void add(const scenarios::KeptFailure& kept, const scenarios::KeptExample& example,
             const scenarios::RetryResult& trial);

    // Removes the failures that a [[known]] entry covers. The others still fail the run.
    void apply_to(RunRecord& record);

    // Returns an entry for each kept failure that is known, gone, or back.
    std::vector<ListedFailure> listed() const;
    // Returns a sentence on how a new failure differs from a kept one with the same symptom.
    // Returns an empty string if none has that symptom.
    std::string difference_of(const scenarios::FailurePattern& pattern) const;

  private:
    // A kept example that still fails as it did.
    struct StillFailing {
        const scenarios::KeptFailure* kept = nullptr;
        scenarios::Cause cause;
        std::uint64_t drawn_runs = 0;  // the random runs that were attributed to it
    };
    // The summary's entry for a kept failure, and the IDs and scenarios of the runs attributed to
    // it.
    struct CoveredRuns {
        ListedFailure entry;
        std::set<std::string> ids{};
        std::set<std::size_t> scenarios{};
    };

    const scenarios::KeptFailure* owner_of(const scenarios::FailedRun& failed);

    const Plan& plan_;
    std::vector<StillFailing> still_failing_;  // the most specific cause first
    std::map<const scenarios::KeptFailure*, CoveredRuns> covered_;
    std::uint64_t drawn_ = 0;
};

}  // namespace whitewater::tools
