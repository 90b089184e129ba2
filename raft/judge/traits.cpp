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
    for (std::size_t at = text.find(word); at != std::string::npos; at = text.find(word, at)) {
        at += word.size();
        const char* const digits = text.c_str() + at;
        std::uint64_t term = 0;
        const char* const end = std::from_chars(digits, text.c_str() + text.size(), term).ptr;
        if (term < 64 || std::count(text.c_str(), digits, '"') % 2 == 1) continue;
        // openraft can also be built with plain terms. Its adapter then sends the candidate 0.
        text.replace(at, static_cast<std::size_t>(end - digits),
                     term % 64 == 0 ? fmt::to_string(term / 64)
                                    : fmt::format("({}, n{})", term / 64, term % 64));
    }
    return text;
}

}  // namespace whitewater::raft
