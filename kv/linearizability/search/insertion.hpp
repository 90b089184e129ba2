// Inserts mismatches into an order that has no gap for them, by reordering a part of it.
#pragma once

#include <vector>

#include "kv/linearizability/history/key_history.hpp"
#include "kv/linearizability/history/verdict.hpp"

namespace whitewater::linearizability {

// Inserts `mismatches` into `order`, a linearization of other musts of `history` and some maybes.
// For each mismatch, this searches for a new order of a stretch around it that has a place for the
// mismatch and leads from the same value to the same value. Deducts the items that it examines from
// `budget.visits`.
//
// Returns false if this does not succeed quickly. That proves nothing, and `order` is then useless.
bool insert_mismatches(const KeyHistory& history, const std::vector<Item>& mismatches,
                       std::vector<Item>& order, SearchBudget& budget);

}  // namespace whitewater::linearizability
