// The summary's entries for the failures that `whitewater keep` has saved: known, gone, or back.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "scenarios/failure/project/retry.hpp"
#include "scenarios/failure/triage/known_causes.hpp"
#include "tools/whitewater/campaign/runs.hpp"
#include "tools/whitewater/campaign/upgrade/upgrade_triage.hpp"
#include "tools/whitewater/report/digest.hpp"

namespace whitewater::tools {

class KeptList {
  public:
    // `plan` must outlive this object.
    // REQUIRES: it lists a scenario for each failure that `whitewater keep` has saved, named after
    // that failure's folder.
    explicit KeptList(const Plan& plan) : plan_(plan) {}

    // Notes the result of running a saved failure's example again. If it no longer fails, other
    // runs with its cause don't count as known.
    void add(const scenarios::KeptFailure& kept, const scenarios::KeptExample& example,
             const scenarios::RetryResult& trial);

    // Removes the failures that a [[known]] entry covers. The others still fail the run.
    void apply_to(RunRecord& record, UpgradeTriage& upgrades);

    // Returns a summary entry for each saved failure that is known, gone, or back.
    std::vector<ListedFailure> listed() const;
    const scenarios::KnownCauses& causes() const { return causes_; }

  private:
    // The summary's entry for a saved failure, and the IDs and scenarios of the runs with its
    // cause.
    struct CoveredRuns {
        ListedFailure entry;
        std::set<std::string> ids{};
        std::set<std::size_t> scenarios{};
    };

    const Plan& plan_;
    scenarios::KnownCauses causes_;
    std::map<const scenarios::KeptFailure*, CoveredRuns> covered_;
};

}  // namespace whitewater::tools
