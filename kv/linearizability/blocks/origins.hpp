// Finds the origin of each answer: the one operation that can have caused it.
#pragma once

#include <cstdint>
#include <vector>

#include "kv/linearizability/history/key_history.hpp"
#include "kv/linearizability/history/verdict.hpp"

namespace whitewater::linearizability {

// A *phase* is the time from one change of the value to the next. It is identified by the item that
// made the first change. The phase before all changes is `items.size()`.
using Phase = Item;

// The phase that each answer was given in, if there is only one possibility.
//
// This is the case if every text is written once. Then an answer identifies its write. A cas comes
// directly after the phase whose value it found. And a text that was appended to shows everything
// that was appended before, and to what. So the phases that matter form chains, in which they
// follow each other directly.
struct Origins {
    enum class Finding : std::uint8_t {
        unique,     // every answer has one origin
        ambiguous,  // an answer may have several; nothing is known about the others
        impossible  // there is no linearization; see `core`
    };

    Finding finding = Finding::unique;

    // By item: true if it may have seen one of several appends and one was guessed. An order that
    // results from guesses is correct. If there is no order, that proves nothing, unless items
    // without guesses contradict each other.
    std::vector<bool> is_guess;

    // By item: the phase whose value it needs. no_item if it needs none, or if it is a maybe that
    // doesn't have to take effect.
    std::vector<Phase> reads_from;
    // By phase: the phases that must come directly before and directly after it, or no_item.
    std::vector<Phase> before;
    std::vector<Phase> after;
    // By phase that must follow another one: an item whose answer shows this.
    std::vector<Item> shown_by;
    // By item: true if it must take effect. That applies to all musts, and to maybes whose phases
    // were read.
    std::vector<bool> takes_effect;
    // By maybe that must take effect: an item that needs it. no_item for a must.
    std::vector<Item> needed_by;

    // If impossible: items that contradict each other, with everything that could give them what
    // they need.
    std::vector<Item> core;

    std::uint64_t visits = 0;  // examined items, and texts that were appended to
};

// How to treat answers with several possible origins.
enum class AmbiguousReads : std::uint8_t {
    guess,  // guess one of them, where that is promising
    ignore  // ignore the answer: `reads_from` is no_item. If the remaining answers still conflict,
            // there is no linearization.
};

// Finds the origins of all answers in time linear in the length of the texts. Reports them as
// ambiguous if this takes more than `budget.visits`, or once `budget.should_stop` returns true.
//
// REQUIRES: `history` still has all its maybes.
Origins trace_origins(const KeyHistory& history, AmbiguousReads ambiguous,
                      const SearchBudget& budget = {});

}  // namespace whitewater::linearizability
