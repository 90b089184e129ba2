// The checks that must be skipped if evidence is missing.
#pragma once

#include <string>
#include <vector>

#include "raft/invariants/safety/names.hpp"

namespace whitewater::raft {

// Returns the evidence without which `check` can't be done, if `missing` is missing. The result is
// empty if the check can still be done.
EvidenceSet lacked_by(Check check, EvidenceSet missing);

// A check that was not done, and why.
struct SkippedCheck {
    Check check{};
    EvidenceSet missing;

    friend bool operator==(const SkippedCheck&, const SkippedCheck&) = default;
};

// Returns the checks that can't be done if `missing` is missing, in the order of Check.
std::vector<SkippedCheck> checks_skipped_without(EvidenceSet missing);

// Returns the reason, such as "sent votes are unknown".
std::string reason_for(const SkippedCheck& skipped);

// Returns "checked: 28 of 29; not checked: counts_votes_sent (counted votes are unknown)".
// REQUIRES: `skipped` isn't empty.
std::string describe(const std::vector<SkippedCheck>& skipped);

}  // namespace whitewater::raft
