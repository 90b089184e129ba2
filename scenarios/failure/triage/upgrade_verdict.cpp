// Compares a mixed cluster with each version alone, and words and saves the result.
#include "scenarios/failure/triage/upgrade_verdict.hpp"

#include <fmt/format.h>

#include <array>

#include "scenarios/failure/saved_json.hpp"
#include "scenarios/failure/triage/comparison.hpp"

namespace whitewater::scenarios {

namespace {

struct OwnerRow {
    UpgradeVerdict::Owner owner;
    const char* name;
    const char* sentence;
};

constexpr auto owner_rows = [] {
    using enum UpgradeVerdict::Owner;
    return std::to_array<OwnerRow>({
        {undecided, "undecided", "Too few runs repeat it to tell whether it needs both versions."},
        {upgrade, "upgrade", "This is a failure of the upgrade: neither version shows it alone."},
        {old_version, "old_version", "It needs no upgrade, because the old version has it alone."},
        {new_version, "new_version", "It needs no upgrade, because the new version has it alone."},
        {both_versions, "both_versions", "It needs no upgrade."},
    });
}();

// The comparison of the mixed cluster with one version.
struct VersionAlone {
    const char* name;
    Suspect failure;
    VersionComparison comparison;

    bool has_failure() const { return failure.attribution == Attribution::old; }
    std::string evidence() const { return evidence_for(failure, "the mixed cluster", name); }
};

}  // namespace

UpgradeVerdict judge_upgrade(const Suspect& failure, const UpgradeRuns& runs,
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
    const PairedRunCounts& with_old = older.failure.pairs;
    const PairedRunCounts& with_new = newer.failure.pairs;
    return {upgrade, fmt::format("With more seeds, the mixed cluster had it in {} of {} runs, the "
                                 "old version in {} of {}, and the new one in {} of {}.",
                                 with_old.with_change, with_old.count, with_old.with_base,
                                 with_old.count, with_new.with_base, with_new.count)};
}

const char* name_of(UpgradeVerdict::Owner owner) {
    return owner_rows[static_cast<std::size_t>(owner)].name;
}

std::string to_text(const UpgradeVerdict& verdict) {
    const OwnerRow& row = owner_rows[static_cast<std::size_t>(verdict.owner)];
    return fmt::format("{} {}", row.sentence, verdict.evidence);
}

std::string to_json(const UpgradeVerdict& verdict) {
    return readable_json({{"format", folder_format_version},
                          {"belongs_to", name_of(verdict.owner)},
                          {"evidence", verdict.evidence}});
}

std::optional<UpgradeVerdict> upgrade_verdict_in(const FailureFolder& folder) {
    if (!folder.has(failure_files::upgrade)) return std::nullopt;
    std::optional<UpgradeVerdict> verdict;
    read_json(folder.text_of(failure_files::upgrade), {}, [&verdict](const Json& json) {
        for (const OwnerRow& row : owner_rows)
            if (json.at("belongs_to") == row.name)
                verdict = {row.owner, json.at("evidence").get<std::string>()};
    });
    return verdict;
}

}  // namespace whitewater::scenarios
