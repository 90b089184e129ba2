// Prints terms as (round, candidate) for a Raft whose terms are such pairs, as openraft's are.
#include "raft/judge/traits.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <string_view>

namespace whitewater::raft {

// Rewrites each "term 194" as "term (3, n2)" if the Raft's terms are pairs. Text in quotes stays as
// it is, because it may be a client's value.
std::string in_terms_of(const Traits& traits, std::string text) {
    if (!traits.has_paired_terms) return text;
    constexpr std::string_view word = "term ";
    constexpr std::uint64_t terms_per_round = 64;  // as in WW_TERM() of whitewater.h
    for (std::size_t position = text.find(word); position != std::string::npos;
         position = text.find(word, position)) {
        position += word.size();
        const char* const digits = text.c_str() + position;
        std::uint64_t term = 0;
        const char* const end = std::from_chars(digits, text.c_str() + text.size(), term).ptr;
        // This also skips a "term " that no number follows, because `term` then stays 0.
        if (term < terms_per_round) continue;
        const bool is_quoted = std::count(text.c_str(), digits, '"') % 2 == 1;
        if (is_quoted) continue;
        const std::uint64_t round = term / terms_per_round;
        const std::uint64_t candidate = term % terms_per_round;
        // openraft can also be built with plain terms. Its adapter then sends the candidate 0.
        text.replace(
            position, static_cast<std::size_t>(end - digits),
            candidate == 0 ? fmt::to_string(round) : fmt::format("({}, n{})", round, candidate));
    }
    return text;
}

}  // namespace whitewater::raft
