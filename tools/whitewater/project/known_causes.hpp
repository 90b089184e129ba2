// Decides which failures of a test belong to a kept one.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "scenarios/failure/project/retrial.hpp"
#include "tools/whitewater/campaign/runs.hpp"
#include "tools/whitewater/report/digest.hpp"

namespace whitewater::tools {

class KnownCauses {
  public:
    // The plan has a scenario for each kept failure, with the name of its folder, and must outlive
    // this object.
    explicit KnownCauses(const Plan& plan) : plan_(plan) {}

    // Notes how an example of the failure has fared. One that no longer fails excuses nothing.
    void add(const scenarios::KeptFailure& kept, const scenarios::KeptExample& example,
             const scenarios::Retrial& trial);

    // Removes the failures that a [[known]] entry covers. The others still fail the run.
    void apply_to(RunRecord& record);

    // Returns an entry for each kept failure that is known, gone, or back.
    std::vector<ListedFailure> listed() const;
    // Returns why a new failure isn't the kept one with its symptom; empty if there is none.
    std::string difference_of(const scenarios::Signs& signs) const;

  private:
    // A kept example that still fails as it did.
    struct StillFailing {
        const scenarios::KeptFailure* kept = nullptr;
        scenarios::Cause cause;
        std::uint64_t drawn_runs = 0;  // that it has covered
    };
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
