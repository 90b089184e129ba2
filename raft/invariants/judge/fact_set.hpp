// The circumstances of a finding, from which table.cpp decides whether it is harmless.
#pragma once

#include <cstdint>
#include <initializer_list>

namespace whitewater::raft {

enum class FindingFact : std::uint8_t;  // table.hpp lists them

// A set of facts, with one bit for each.
class Facts {
  public:
    // A fact, and whether it is true in this case.
    struct Seen {
        FindingFact fact;
        bool holds = true;
    };
    constexpr Facts() = default;
    constexpr Facts(FindingFact fact) : bits_(__uint128_t{1} << static_cast<unsigned>(fact)) {}
    // Makes the set of the facts that are true, as in
    // {{FindingFact::term_is_over, s.led_in != s.term}, ...}.
    constexpr Facts(std::initializer_list<Seen> candidates) {
        for (const Seen candidate : candidates)
            if (candidate.holds) add(candidate.fact);
    }

    constexpr void add(Facts more) { bits_ |= more.bits_; }
    constexpr bool has(Facts wanted) const { return (bits_ & wanted.bits_) == wanted.bits_; }

  private:
    __uint128_t bits_ = 0;
};

constexpr Facts operator|(Facts a, Facts b) {
    a.add(b);
    return a;
}

}  // namespace whitewater::raft
