// Searches for a linearization of one key.
#pragma once

#include <cstdint>
#include <vector>

#include "kv/linearizability/history/key_history.hpp"
#include "kv/linearizability/history/verdict.hpp"
#include "kv/linearizability/search/configuration.hpp"

namespace whitewater::linearizability {

struct SearchResult {
    Judgement judgement = Judgement::undecided;
    // If ok: a linearization of all musts and some maybes. Otherwise, if there are no mismatches:
    // an order of all musts that returned before `frontier`, some later musts, and some maybes. It
    // may not be the beginning of any linearization.
    std::vector<Item> order;
    // If not ok: everything that returned before this position has an order, roughly. If nothing
    // better is known, the contradiction is best looked for from here on.
    Position frontier = 0;
    std::uint64_t steps = 0;
    std::uint64_t visits = 0;  // items examined to find out where steps lead
};

// Searches depth-first through configurations and remembers those that led nowhere (Wing and Gong,
// JPDC 1993; with memoization, Lowe, CC:P&E 2017). Deciding linearizability is NP-complete, so this
// takes exponential time in the worst case. If most values are unique, it takes one or two steps
// per operation; lookahead.cpp explains how. Adds the values that appends produce to
// `history.values`.
//
// Mismatches (failed cas that don't say what they found) are inserted into an order of everything
// else, if possible. `into_gaps` only uses the gaps of that order. `into_stretches` also reorders a
// stretch of it.
enum class Fitting : std::uint8_t { into_gaps, into_stretches };
SearchResult search(KeyHistory& history, const SearchBudget& budget,
                    Fitting fitting = Fitting::into_stretches);

// Removes *bystanders*: maybes that no item can need, whatever the order is. There are two kinds:
// - maybes that write a value that no item needs and that can't become a needed value by appending;
// - maybes that append a text that occurs in no needed value.
//
// If an order contains such a maybe, the order without it is just as good. Consider what follows
// the maybe, up to the next write. No read can be there, because nobody needs the maybe's result.
// Only appends can, and nobody needs their results either.
//
// Removes nothing if there is a mismatch, because a maybe that nobody needs may still make the
// mismatch legal.
void drop_bystanders(KeyHistory& history);

// Inserts `mismatches` into `order`, a linearization of other musts of `history` and some maybes.
// For each mismatch, this searches for a new order of a stretch around it that has a place for the
// mismatch and leads from the same value to the same value. Deducts the items that it examines from
// `budget.visits`.
//
// Returns false if this does not succeed quickly. That proves nothing, and `order` is then useless.
bool insert_mismatches(const KeyHistory& history, const std::vector<Item>& mismatches,
                       std::vector<Item>& order, SearchBudget& budget);

}  // namespace whitewater::linearizability
