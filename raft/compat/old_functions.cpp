// Defines functions of installed headers that only programs for earlier releases call.
#include <algorithm>
#include <charconv>

#include "raft/guest/observer.hpp"
#include "raft/judge/traits.hpp"
#include "raft/safety/quorums/quorums.hpp"

namespace whitewater::raft {

void Quorums::committed_by(NodeSet holders, const Configuration& members) {
    const std::uint32_t copies = (holders & members.voters()).size();
    std::uint32_t& fewest = fewest_copies_[members.voters().size()];
    if (!members.is_joint() && (fewest == 0 || copies < fewest)) fewest = copies;
}

bool guest::Observer::could_commit(const ww_status& status, Index index) const {
    if (status.match_index == nullptr) return true;
    NodeSet holders = configuration_.members();
    const std::span<const ww_member> all = members(status);
    for (std::size_t i = 0; i < all.size(); ++i) {
        const NodeId peer{all[i].id};
        if (is_node(peer) && peer != self_ && Index{status.match_index[i]} < index)
            holders = holders - NodeSet::of(peer);
    }
    return configuration_.is_met_by(holders);
}

// Text in quotes stays as it is, because it may be a client's value.
std::string in_terms_of(const Traits& traits, std::string text) {
    const TermNotation notation(traits);
    constexpr std::string_view word = "term ";
    for (std::size_t start = 0; (start = text.find(word, start)) != std::string::npos;) {
        start += word.size();
        const char* const digits = text.c_str() + start;
        Term term;
        const char* const end = std::from_chars(digits, text.c_str() + text.size(), term.value).ptr;
        if (end != digits && std::count(text.c_str(), digits, '"') % 2 == 0)
            text.replace(start, static_cast<std::size_t>(end - digits), term_text(term));
    }
    return text;
}

}  // namespace whitewater::raft
