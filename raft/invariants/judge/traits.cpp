// Prints terms as (round, candidate) for a Raft whose terms are such pairs, as openraft's are.
#include "raft/invariants/judge/traits.hpp"

#include <utility>

namespace whitewater::raft {

namespace {

bool are_terms_paired = false;

}  // namespace

TermNotation::TermNotation(const Traits& traits)
    : was_paired_(std::exchange(are_terms_paired, traits.has_paired_terms)) {}

TermNotation::~TermNotation() {
    are_terms_paired = was_paired_;
}

std::string term_text(Term term) {
    constexpr std::uint64_t terms_per_round = 64;  // as in WW_TERM() of whitewater.h
    const std::uint64_t round = term.value / terms_per_round;
    const std::uint64_t candidate = term.value % terms_per_round;
    if (!are_terms_paired || round == 0) return fmt::to_string(term.value);
    // openraft can also be built with plain terms. Its adapter then sends the candidate 0.
    return candidate == 0 ? fmt::to_string(round) : fmt::format("({}, n{})", round, candidate);
}

}  // namespace whitewater::raft

fmt::format_context::iterator fmt::formatter<whitewater::raft::Term>::format(
    whitewater::raft::Term term, format_context& context) const {
    return formatter<string_view>::format(whitewater::raft::term_text(term), context);
}
