// The evidence that each check needs, and the checks that must be skipped without it.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <vector>

#include "raft/observation.hpp"
#include "raft/safety/names.hpp"

namespace whitewater::raft {

// A set of kinds of evidence.
class EvidenceSet {
  public:
    constexpr EvidenceSet() = default;
    constexpr EvidenceSet(std::initializer_list<Evidence> members) {
        for (const Evidence each : members) insert(each);
    }
    constexpr void insert(Evidence evidence) {
        bits_ |= std::uint32_t{1} << static_cast<std::uint32_t>(evidence);
    }
    constexpr bool contains(Evidence evidence) const {
        return !(*this & EvidenceSet{evidence}).is_empty();
    }
    constexpr bool is_empty() const { return bits_ == 0; }

    friend constexpr EvidenceSet operator&(EvidenceSet a, EvidenceSet b) {
        a.bits_ &= b.bits_;
        return a;
    }
    friend constexpr EvidenceSet operator|(EvidenceSet a, EvidenceSet b) {
        a.bits_ |= b.bits_;
        return a;
    }
    friend constexpr bool operator==(EvidenceSet, EvidenceSet) = default;

  private:
    std::uint32_t bits_ = 0;
};

// Everything that must be known to say what the committed log is.
inline constexpr EvidenceSet committed_log{Evidence::roles, Evidence::log, Evidence::commits};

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
