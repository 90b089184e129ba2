// Puts the addresses of machines into words.
#include "sim/base/ids.hpp"

#include <charconv>

namespace whitewater {

std::string name_of(NodeId id) {
    if (id == nobody) return "-";
    std::array<char, 12> name{is_client(id) ? 'c' : 'n'};
    const std::uint32_t number = is_client(id) ? id.value - 64 : id.value;
    return {name.data(), std::to_chars(&name[1], name.data() + name.size(), number).ptr};
}

std::string names_of(NodeSet set) {
    std::string text;
    for (NodeId id : set) {
        if (!text.empty()) text += ' ';
        text += name_of(id);
    }
    return text.empty() ? "-" : text;
}

std::string list_of(NodeSet set) {
    if (set.is_empty()) return "nobody";
    std::string text;
    std::uint32_t rest = set.size();
    for (NodeId id : set) {
        text += name_of(id);
        --rest;
        if (rest > 0) text += rest == 1 ? " and " : ", ";
    }
    return text;
}

}  // namespace whitewater
