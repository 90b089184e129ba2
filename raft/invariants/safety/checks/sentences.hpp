// Formats the sentences of violations, so that all print servers, terms, and entries alike.
#pragma once

#include <fmt/format.h>

#include <cstdint>
#include <type_traits>
#include <utility>
#include <vector>

#include "raft/invariants/judge/table.hpp"
#include "raft/invariants/safety/checkers.hpp"

namespace whitewater::raft {

// Returns a part of a sentence as people read it: "n1" for a server, "7 (term 3)" for an entry, and
// the number for an index. Anything else stays as it is.
template <class Part>
auto in_words(const Part& part) {
    if constexpr (std::is_same_v<Part, NodeId>)
        return name_of(part);
    else if constexpr (std::is_same_v<Part, EntryId>)
        return text(part);
    else if constexpr (std::is_same_v<Part, Index>)
        return part.value;
    else
        return part;
}

// The parts of a violation that programs read: the variant in its ID, the servers and entries
// involved, and the earlier event that it conflicts with.
struct Subject {
    const char* variant = "";
    std::vector<NodeId> involved;
    std::vector<EntryId> entries{};
    std::uint64_t earlier_event = 0;
};

// Returns the details for Checkers::report(). Each {} in `sentence` stands for one of the parts.
template <class... Parts>
ViolationDetails details(Subject subject,
                         fmt::format_string<decltype(in_words(std::declval<Parts>()))...> sentence,
                         const Parts&... parts) {
    return {fmt::format(sentence, in_words(parts)...), subject.variant, std::move(subject.involved),
            std::move(subject.entries), subject.earlier_event};
}

}  // namespace whitewater::raft
