// Chooses nodes at random.
#pragma once

#include <cstdint>

#include "sim/base/ids.hpp"
#include "sim/base/prng.hpp"

namespace whitewater::sim {

// Returns `count` of the nodes, or all if there are fewer. Each node has random bits of its own,
// and the smallest win. So adding or removing a node that isn't chosen changes nothing.
NodeSet choose_nodes(NodeSet nodes, std::uint64_t count, Key key);

}  // namespace whitewater::sim
