// Ranks the nodes by their random bits.
#include "sim/chaos/choose_nodes.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace whitewater::sim {

NodeSet choose_nodes(NodeSet nodes, std::uint64_t count, Key key) {
    std::vector<std::pair<std::uint64_t, NodeId>> ranked;
    for (const NodeId id : nodes) ranked.emplace_back(key.with(id.value).bits(), id);
    std::sort(ranked.begin(), ranked.end());
    NodeSet chosen;
    for (std::size_t i = 0; i < ranked.size() && i < count; ++i) chosen.insert(ranked[i].second);
    return chosen;
}

}  // namespace whitewater::sim
