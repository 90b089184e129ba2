// Decides whether a failure belongs to an upgrade, which it does if neither version shows it alone.
//
// To run a version alone, all servers get it, so that `upgrade n1` is only a restart. It means
// little that such a run passes, because another timing moves a rare bug to another seed. So the
// mixed cluster is compared with each version as a change is with its base; suspect.hpp has the
// rule.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "scenarios/failure/files.hpp"
#include "scenarios/failure/triage/version.hpp"

namespace whitewater::scenarios {

struct UpgradeVerdict {
    enum class Owner : std::uint8_t { undecided, upgrade, old_version, new_version, both_versions };
    Owner owner{};
    std::string evidence{};

    bool blames_upgrade() const { return owner == Owner::upgrade; }
};

// The three ways to run a scenario that has upgrades.
struct UpgradeRuns {
    RaftVersion& mixed;
    RaftVersion& only_old;
    RaftVersion& only_new;
};

// Repeats the failure's run in those ways. Each of the two comparisons gets about `budget` events.
UpgradeVerdict judge_upgrade(const Suspect& failure, const UpgradeRuns& runs, std::uint64_t budget);

// Returns the word for programs, such as "old_version".
const char* name_of(UpgradeVerdict::Owner owner);
// Returns sentences with the verdict and its evidence.
std::string to_text(const UpgradeVerdict& verdict);
// Returns the text of failure_files::upgrade.
std::string to_json(const UpgradeVerdict& verdict);
// Reads that file. Returns nullopt if it is missing or damaged.
std::optional<UpgradeVerdict> upgrade_verdict_in(const FailureFolder& folder);

}  // namespace whitewater::scenarios
