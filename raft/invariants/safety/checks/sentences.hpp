// Formats the sentences of violations, so that all print servers, terms, and entries alike.
#pragma once

#include <fmt/format.h>

#include <string>
#include <type_traits>

#include "raft/interface/configuration.hpp"
#include "raft/invariants/judge/traits.hpp"
#include "raft/invariants/safety/term_runs.hpp"

namespace whitewater::raft {

// Returns "n1, n2 and n3", or "n1 and n2 (old) and n3 (new)".
inline std::string voters_in(const Configuration& c) {
    if (!c.is_joint()) return list_of(c.voters());
    return fmt::format("{} (old) and {} (new)", list_of(c.old_voters()), list_of(c.new_voters()));
}

// Returns the name of an entry for sentences, to follow the word "entry": "7 (term 3)".
inline std::string text(EntryId entry) {
    return fmt::format("{} (term {})", entry.index.value, entry.term);
}

// Returns "ended with entry 7 (term 3)", or "was empty".
inline std::string end_of(const TermRuns& log) {
    const EntryId last = log.last();
    if (last.index == Index{}) return "was empty";
    // The term is unknown if the log has no entries after its base.
    if (last.term == Term{}) return fmt::format("ended at index {}", last.index.value);
    return "ended with entry " + text(last);
}

// Returns "only n1 and n2", or "none".
inline std::string only(NodeSet nodes) {
    return nodes.is_empty() ? "none" : "only " + list_of(nodes);
}

// Returns "a vote for n2", or "no vote".
inline std::string vote_for(NodeId candidate) {
    return candidate == nobody ? "no vote" : "a vote for " + name_of(candidate);
}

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

}  // namespace whitewater::raft
