// Words, writes, and reads the verdict on a failure with two versions.
#include "scenarios/report/saved/upgrade_verdict.hpp"

#include <array>
#include <utility>

namespace whitewater::scenarios {

namespace {

// Both lists have the order of UpgradeVerdict::Owner.
constexpr std::array owner_names{"undecided", "upgrade", "old_version", "new_version",
                                 "both_versions"};
constexpr std::array owner_sentences{
    "Too few runs reproduce it to tell whether it needs both versions.",
    "This is a failure of the upgrade: neither version shows it alone.",
    "It needs no upgrade, because the old version also fails on its own.",
    "It needs no upgrade, because the new version also fails on its own.",
    "It needs no upgrade.",
};

}  // namespace

const char* name_of(UpgradeVerdict::Owner owner) {
    return owner_names.at(std::to_underlying(owner));
}

std::string to_text(const UpgradeVerdict& verdict) {
    return owner_sentences.at(std::to_underlying(verdict.owner)) + (" " + verdict.evidence);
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
        for (std::size_t i = 0; i < owner_names.size(); ++i)
            if (json.at("belongs_to") == owner_names[i])
                verdict = {static_cast<UpgradeVerdict::Owner>(i),
                           json.at("evidence").get<std::string>()};
    });
    return verdict;
}

}  // namespace whitewater::scenarios
