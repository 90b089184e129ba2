// Compares a mixed cluster with each version alone.
#include "tools/whitewater/campaign/upgrade/versions_alone.hpp"

#include <fmt/format.h>

#include "scenarios/failure/triage/comparison.hpp"

namespace whitewater::tools {

using scenarios::Attribution;
using scenarios::UpgradeVerdict;

namespace {

// The comparison of the mixed cluster with one version.
struct VersionAlone {
    const char* name;
    scenarios::Suspect failure;
    scenarios::VersionComparison comparison;

    bool has_failure() const { return failure.attribution == Attribution::old; }
    std::string evidence() const { return evidence_for(failure, "the mixed cluster", name); }
};

}  // namespace

UpgradeVerdict judge_upgrade(const scenarios::Suspect& failure, const UpgradeRuns& runs,
                             std::uint64_t budget) {
    using enum UpgradeVerdict::Owner;
    VersionAlone older{"the old version alone", failure, {runs.mixed, runs.only_old, budget}};
    VersionAlone newer{"the new version alone", failure, {runs.mixed, runs.only_new, budget}};
    for (VersionAlone* version : {&older, &newer}) {
        version->comparison.add({&version->failure});
        if (!version->has_failure()) version->comparison.decide_rest();
    }
    if (older.has_failure() && newer.has_failure())
        return {both_versions, "Each version has it alone."};
    // The evidence says how sure it is that the other version lacks the failure.
    if (older.has_failure()) return {old_version, newer.evidence()};
    if (newer.has_failure()) return {new_version, older.evidence()};
    for (const VersionAlone* version : {&older, &newer})
        if (version->failure.attribution != Attribution::is_new)
            return {undecided, version->evidence()};
    const scenarios::PairedRunCounts& with_old = older.failure.pairs;
    const scenarios::PairedRunCounts& with_new = newer.failure.pairs;
    return {upgrade, fmt::format("With more seeds, the mixed cluster had it in {} of {} runs, the "
                                 "old version in {} of {}, and the new one in {} of {}.",
                                 with_old.with_change, with_old.count, with_old.with_base,
                                 with_old.count, with_new.with_base, with_new.count)};
}

}  // namespace whitewater::tools
