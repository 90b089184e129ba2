// Lists the names of the checks, and those that must be skipped for lack of evidence.
#include "raft/invariants/safety/names.hpp"

#include <fmt/format.h>

#include <array>
#include <string_view>

namespace whitewater::raft {

std::span<const std::string_view> check_names() {
    static constexpr auto names = [] {
        std::array<std::string_view, check_count> all;
        for (std::size_t i = 0; i < check_count; ++i) all[i] = check_table::rows[i].name;
        return all;
    }();
    return names;
}

// Finds the checks that lack evidence, and says why.

namespace {

// In the order of Evidence.
constexpr std::array<std::string_view, evidence_count> reasons = {
    "roles are unknown",
    "votes are unknown",
    "logs are unknown",
    "disk writes are unknown",
    "Whitewater kept the disk",
    "commit indexes are unknown",
    "applied entries are unknown",
    "sent votes are unknown",
    "counted votes are unknown",
    "sent acknowledgements are unknown",
    "match indexes are unknown",
    "configurations take effect when they are applied",
    "a leader may have passed through a configuration within one call",
    "the members are unknown",
    "the members in snapshots are unknown",
    "the kinds of messages are unknown",
    "the terms of messages are unknown",
    "the answers of replies are unknown",
    "acknowledged indexes are unknown",
};

}  // namespace

EvidenceSet lacked_by(Check check, EvidenceSet missing) {
    const CheckRow& row = check_row(check);
    const bool has_enough = (row.needs & missing).is_empty() ||
                            (!row.or_needs.is_empty() && (row.or_needs & missing).is_empty());
    return has_enough ? EvidenceSet{} : (row.needs | row.or_needs) & missing;
}

std::vector<SkippedCheck> checks_skipped_without(EvidenceSet missing) {
    std::vector<SkippedCheck> skipped;
    for (std::size_t i = 0; i < check_count; ++i) {
        const auto check = static_cast<Check>(i);
        const EvidenceSet lacked = lacked_by(check, missing);
        if (!lacked.is_empty()) skipped.push_back({check, lacked});
    }
    return skipped;
}

std::string reason_for(const SkippedCheck& skipped) {
    std::string reason;
    for (std::size_t i = 0; i < evidence_count; ++i) {
        if (!skipped.missing.contains(static_cast<Evidence>(i))) continue;
        reason += fmt::format("{}{}", reason.empty() ? "" : ", ", reasons[i]);
    }
    return reason;
}

std::string describe(const std::vector<SkippedCheck>& skipped) {
    std::string text =
        fmt::format("checked: {} of {}; not checked: ", check_count - skipped.size(), check_count);
    for (const SkippedCheck& each : skipped)
        text += fmt::format("{}{} ({})", &each == &skipped.front() ? "" : ", ", name_of(each.check),
                            reason_for(each));
    return text;
}

}  // namespace whitewater::raft
