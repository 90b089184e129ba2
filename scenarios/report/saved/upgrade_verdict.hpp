// The verdict on a failure of a cluster with two versions: its sentences, and its file.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "scenarios/report/saved/files.hpp"

namespace whitewater::scenarios {

struct UpgradeVerdict {
    enum class Owner : std::uint8_t { undecided, upgrade, old_version, new_version, both_versions };
    Owner owner{};
    std::string evidence{};

    bool blames_upgrade() const { return owner == Owner::upgrade; }
};

// Returns the word for programs, such as "old_version".
const char* name_of(UpgradeVerdict::Owner owner);
// Returns sentences with the verdict and its evidence.
std::string to_text(const UpgradeVerdict& verdict);
// Returns the text of failure_files::upgrade.
std::string to_json(const UpgradeVerdict& verdict);
// Reads that file. Returns nullopt if it is missing or damaged.
std::optional<UpgradeVerdict> upgrade_verdict_in(const FailureFolder& folder);

}  // namespace whitewater::scenarios
