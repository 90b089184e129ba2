// Inserts mismatches, which are failed cas that don't say what they found, into an order of
// everything else.
#pragma once

#include <vector>

#include "kv/linearizability/history/key_history.hpp"

namespace whitewater::linearizability {

// Inserts the mismatches of `history` into `order`, a linearization of all its other musts. The
// result is a linearization, too. Returns the mismatches that have no place in this order; they may
// have one in another. Adds the values that appends produce to `history.values`.
std::vector<Item> place_mismatches(KeyHistory& history, std::vector<Item>& order);

}  // namespace whitewater::linearizability
