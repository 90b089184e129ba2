// Decides whether one key has a linearization: by ordering blocks if possible, otherwise by search.
#pragma once

#include "kv/linearizability/history/key_history.hpp"
#include "kv/linearizability/history/verdict.hpp"

namespace whitewater::linearizability {

struct Decision {
    Judgement judgement = Judgement::undecided;
    Path path = Path::blocks;
    // If ok: a linearization of all musts and some maybes. Otherwise, if known: an order of all
    // musts that returned before `frontier`, some later musts, and some maybes.
    std::vector<Item> order;
    std::vector<Item> core;  // if not ok, and if known: items that contradict each other
    // If not ok and the core is unknown: the position from which to look for the contradiction.
    Position frontier = 0;
    std::uint64_t steps = 0;
    std::uint64_t visits = 0;
};

// Decides whether `history` has a linearization. Adds the values that appends produce to `history`
// and removes maybes that can't matter. Musts keep their numbers.
Decision decide(KeyHistory& history, const SearchBudget& budget);

}  // namespace whitewater::linearizability
