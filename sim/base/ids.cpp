// Puts the addresses of machines into words.
#include "sim/base/ids.hpp"

namespace whitewater {

std::string name_of(NodeId id) {
    if (id == nobody) return "-";
    return is_client(id) ? "c" + std::to_string(id.value - 64) : "n" + std::to_string(id.value);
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
