// The versions of the Raft with which the classifier can repeat a run.
#pragma once

#include <memory>
#include <optional>

#include "scenarios/triage/causes/failed_runs.hpp"
#include "scenarios/triage/version.hpp"

namespace whitewater::scenarios {

// Returns the budget for a comparison of which there are many, such as one for each failure of an
// upgrade in a search.
inline std::uint64_t brief_share_of(std::uint64_t budget) {
    return budget / 8;
}

// A change, and the version before it.
struct BaseVariants {
    RaftVersion& change;
    RaftVersion& base;
    std::uint64_t budget = 0;  // about the events for comparing all failures
};

// The three ways to run a scenario that has upgrades. To run a version alone, all servers get it,
// so that `upgrade n1` is only a restart.
struct UpgradeVariants {
    std::unique_ptr<RaftVersion> mixed;
    std::unique_ptr<RaftVersion> old_alone;
    std::unique_ptr<RaftVersion> new_alone;
    std::uint64_t budget = 0;  // about the events for comparing the first with one of the others
    bool is_brief = false;     // the comparison gets only a share of that
};

class Variants {
  public:
    virtual ~Variants() = default;

    // Returns nullopt if there is no base. REQUIRES: this is the first call.
    virtual std::optional<BaseVariants> for_base() = 0;
    // Builds the release that stands in for a base. Returns nullopt if there is none, or if it
    // can't be built. REQUIRES: there is no base, and this is the first call.
    virtual std::optional<BaseVariants> for_release() { return std::nullopt; }
    // Returns nullopt if the failure's run has only one version. A kept failure may have another
    // old version than the search, so each failure gets its own variants.
    virtual std::optional<UpgradeVariants> for_upgrade(const FailedRun& failed) = 0;
    virtual bool is_interrupted() const = 0;
};

}  // namespace whitewater::scenarios
