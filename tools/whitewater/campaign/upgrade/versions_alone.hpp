// Decides whether a failure belongs to an upgrade, which it does if neither version shows it alone.
//
// To run a version alone, all servers get it, so that `upgrade n1` is only a restart. It means
// little that such a run passes, because another timing moves a rare bug to another seed. So the
// mixed cluster is compared with each version as a change is with its base; suspect.hpp has the
// rule.
#pragma once

#include <cstdint>

#include "scenarios/failure/report/upgrade_verdict.hpp"
#include "scenarios/failure/triage/version.hpp"

namespace whitewater::tools {

// The three ways to run a scenario that has upgrades.
struct UpgradeRuns {
    scenarios::RaftVersion& mixed;
    scenarios::RaftVersion& only_old;
    scenarios::RaftVersion& only_new;
};

// Repeats the failure's run in those ways. Each of the two comparisons gets about `budget` events.
scenarios::UpgradeVerdict judge_upgrade(const scenarios::Suspect& failure, const UpgradeRuns& runs,
                                        std::uint64_t budget);

}  // namespace whitewater::tools
