// Finds and adds the named values (details) of a trace's events.
#include "sim/trace/details.hpp"

#include <algorithm>

namespace whitewater::sim {

std::span<const Detail> Details::with(DetailKey key) const {
    const auto has_key = [key](const Detail& detail) { return detail.key == key; };
    const auto first = std::find_if(all_.begin(), all_.end(), has_key);
    return {first, std::find_if_not(first, all_.end(), has_key)};
}

// Splits a list of node addresses into sets at each 0. Skips values that are no addresses, because
// a damaged trace may hold anything.
std::vector<NodeSet> Details::groups_in(std::span<const Detail> addresses) {
    std::vector<NodeSet> groups(1);
    for (const Detail& address : addresses) {
        if (address.value == nobody.value)
            groups.emplace_back();
        else if (address.value < max_addresses)
            groups.back().insert({static_cast<std::uint32_t>(address.value)});
    }
    return groups;
}

// Adds a detail behind all others of its key, so that the list stays sorted by key.
void DetailList::insert(DetailKey key, std::uint64_t value) {
    all_.push_back({.value = value, .key = key});
    for (auto added = all_.end() - 1; added != all_.begin() && (added - 1)->key > key; --added)
        std::iter_swap(added - 1, added);
}

}  // namespace whitewater::sim
