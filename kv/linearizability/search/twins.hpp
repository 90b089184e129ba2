// Finds *twins*: items with the same effect.
#pragma once

#include <cstdint>
#include <vector>

#include "kv/linearizability/history/key_history.hpp"

namespace whitewater::linearizability {

// Returns a number for each item. Twins have equal numbers. All numbers are below the number of
// items.
std::vector<std::uint32_t> number_twins(const KeyHistory& history);

}  // namespace whitewater::linearizability
