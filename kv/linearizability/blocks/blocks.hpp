// Decides keys whose answers each have only one possible origin, exactly and in nearly linear time.
#pragma once

#include <vector>

#include "kv/linearizability/history/key_history.hpp"
#include "kv/linearizability/history/verdict.hpp"

namespace whitewater::linearizability {

struct BlocksResult {
    enum class Finding : std::uint8_t { ok, bad, not_applicable };

    Finding finding = Finding::not_applicable;
    std::vector<Item> order;  // if ok: a linearization
    std::vector<Item> core;   // if bad: items that contradict each other, and perhaps some more

    std::uint64_t visits = 0;  // examined items, and texts that were appended to

    // If not empty, only these mismatches are in the way: `order` is a linearization of everything
    // else.
    std::vector<Item> unplaced;
};

// Phases that follow each other directly, together with their reads, form a *block* (for phases,
// see blocks.cpp). In every linearization, the items of a block are contiguous. So only the blocks
// remain to be ordered. This is done as for the zones of Gibbons and Korach (SIAM J. Comput. 1997).
// Their zones consist of a write and its reads; blocks also chain several of these by cas and
// append.
//
// The result is `not_applicable` in three cases:
// - An answer has several possible origins, guessing them leads to no order (see
//   decomposition.hpp), and the other answers don't contradict each other.
// - A mismatch (a failed cas that doesn't say what it found) has no place in the order of
//   everything else. That proves nothing, because there may be other orders.
// - `budget.visits` ran out, or `budget.should_stop` returned true.
//
// Adds the values that appends produce to `history.values`.
BlocksResult judge_by_blocks(KeyHistory& history, const SearchBudget& budget = {});

// Inserts the mismatches of `history` into `order`, a linearization of all its other musts. The
// result is a linearization, too. Returns the mismatches that have no place in this order; they may
// have one in another. Adds the values that appends produce to `history.values`.
std::vector<Item> place_mismatches(KeyHistory& history, std::vector<Item>& order);

}  // namespace whitewater::linearizability
