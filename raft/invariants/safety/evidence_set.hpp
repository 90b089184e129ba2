// Sets of the kinds of evidence that a server can report.
#pragma once

#include <cstdint>
#include <initializer_list>

#include "raft/interface/observation.hpp"

namespace whitewater::raft {

// A set of the things that a Raft reports to the checkers, such as its roles or its commits.
class EvidenceSet {
  public:
    constexpr EvidenceSet() = default;
    constexpr EvidenceSet(std::initializer_list<Evidence> members) {
        for (const Evidence evidence : members) insert(evidence);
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

// The evidence that the checkers need to know which entries are committed.
inline constexpr EvidenceSet committed_log{Evidence::roles, Evidence::log, Evidence::commits};

}  // namespace whitewater::raft
