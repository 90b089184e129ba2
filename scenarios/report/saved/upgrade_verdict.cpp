// Words, writes, and reads the verdict on a failure with two versions.
#include "scenarios/report/saved/upgrade_verdict.hpp"

#include <fmt/format.h>

#include <array>
#include <utility>

#include "scenarios/report/saved/files.hpp"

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
        {undecided, "undecided",
         "Too few runs reproduce it to tell whether it needs both versions."},
        {upgrade, "upgrade", "This is a failure of the upgrade: neither version shows it alone."},
        {old_version, "old_version",
         "It needs no upgrade, because the old version also fails on its own."},
        {new_version, "new_version",
         "It needs no upgrade, because the new version also fails on its own."},
        {both_versions, "both_versions", "It needs no upgrade."},
    });
}();

}  // namespace

const char* name_of(UpgradeVerdict::Owner owner) {
    return owner_rows[std::to_underlying(owner)].name;
}

std::string to_text(const UpgradeVerdict& verdict) {
    const OwnerRow& row = owner_rows[std::to_underlying(verdict.owner)];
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
