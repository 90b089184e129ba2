// Sets of the kinds of evidence that a server can report.
#pragma once

#include <cstdint>
#include <initializer_list>

#include "raft/observation.hpp"

namespace whitewater::raft {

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

}  // namespace whitewater::raft
