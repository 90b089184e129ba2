// Reduces a history that is not linearizable to the answers that make it so.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "kv/linearizability/history/key_history.hpp"
#include "kv/linearizability/search/decide.hpp"

namespace whitewater::linearizability {

// Returns true if the operation was answered, but not by `not_done`.
inline bool is_answered(const Operation& operation) {
    const Outcome outcome = operation.response.outcome;
    return outcome != Outcome::unknown && outcome != Outcome::not_done;
}

// Returns true if the operation has an answer, and the answer isn't forgotten.
inline bool is_recorded(const OperationRef& ref, const Operation& operation) {
    return ref.outcome == OperationRef::Outcome::as_recorded && is_answered(operation);
}

// Returns true if the operation certainly changed nothing, so that only what it saw matters.
inline bool is_read(const Operation& operation) {
    const Outcome outcome = operation.response.outcome;
    return operation.request.kind == Kind::get || outcome == Outcome::failed ||
           outcome == Outcome::failed_seeing;
}

class BudgetedChecker {
  public:
    // `size` is the number of operations on the key. The other arguments must outlive this object.
    BudgetedChecker(const History& history, std::size_t size, const SearchBudget& budget)
        : history_(history),
          budget_(budget),
          steps_per_check_(100'000 + 20 * size),
          left_(budget.visits_to_explain) {}

    const History& history() const { return history_; }
    const Operation& operation(std::uint32_t index) const { return history_.operations()[index]; }

    bool is_spent() const { return left_ == 0 || (budget_.should_stop && budget_.should_stop()); }

    // Does the same as decide(), within the budget that is left.
    Decision check(KeyHistory& key) {
        spend(visits_to_prepare * key.items.size());
        Decision found = decide(key, {.steps = steps_per_check_,
                                      .memory = memory_per_check,
                                      .visits = left_ / share_per_check,
                                      .should_stop = budget_.should_stop});
        spend(found.steps + found.visits);
        return found;
    }

    // Deducts `visits` from the budget.
    void spend(std::uint64_t visits) {
        left_ -= std::min(left_, visits);
        visits_ += visits;
    }
    std::uint64_t visits() const { return visits_; }

  private:
    static constexpr std::uint64_t memory_per_check = 200'000'000;
    // Preparing a check takes as long as this many visits to each of its items.
    static constexpr std::uint64_t visits_to_prepare = 16;
    // One check may use a quarter of what is left, so that others can follow it.
    static constexpr std::uint64_t share_per_check = 4;

    const History& history_;
    const SearchBudget& budget_;
    const std::uint64_t steps_per_check_;
    std::uint64_t left_;
    std::uint64_t visits_ = 0;
};

// A key that has no linearization.
struct BadKey {
    const KeyOperations& operations;  // all operations on the key
    const KeyHistory& key;            // the same operations as items
    const Decision& decision;         // says that there is no linearization
};

// All operations are indices into History::operations().
struct TurningPoint {
    // The answer that can't be right. The history was linearizable until it arrived.
    std::uint32_t culprit = 0;
    // The operations on the key up to that moment. The outcomes of those that were still open are
    // forgotten.
    KeyOperations until_culprit;
    // `order` is a linearization of what had been answered before, perhaps with some open
    // operations. `unplaced` are the answers that it does not explain. That is only the culprit,
    // unless the budget ran out before the first wrong answer was found. Then the answers before
    // it, from some moment on, are unplaced, too.
    std::vector<std::uint32_t> order;
    std::vector<std::uint32_t> unplaced;
    // If not empty: operations that prove that there is no order, ascending.
    std::vector<std::uint32_t> conflicting;
};

TurningPoint find_turning_point(const BadKey& bad, BudgetedChecker& checker);

// All operations are indices into History::operations().
struct Reduced {
    TurningPoint turn;
    // Answers that contradict each other, in call order. The culprit is among them.
    std::vector<std::uint32_t> core;
    // These belong to the core, too. They are writes of equal values, too many to list one by one.
    // All that matters is that they had been overwritten when the first answers of the core were
    // given.
    std::vector<std::uint32_t> superseded;
    // True if every answer in `core` and `superseded` is needed: if any one were unknown, the
    // others could be linearized. False if the budget ran out before this was established.
    bool is_minimal = true;
    std::uint64_t visits = 0;
};

// Finds the core. Spends at most `budget.visits_to_explain`, and ends early if `budget.should_stop`
// returns true.
Reduced reduce(const History& history, const BadKey& bad, const SearchBudget& budget);

// Let W be a put or remove that returned before the call of any operation whose answer depends on
// the value. Let X be another put or remove that had returned when W was called. In every order, X
// comes before W, and those operations come after W. So there is an order with X if and only if
// there is one without X: X is *superseded* by W. A history with few different values can have
// thousands of superseded writes. Without them, the answers that matter remain.
struct SupersededSplit {
    std::vector<OperationRef> kept;
    std::vector<OperationRef> superseded;
    std::uint32_t by = no_item;  // the operation W; no_item if nothing is superseded
};

// Splits `refs`. If there are appends, nothing is superseded.
//
// REQUIRES: `refs` are in call order.
SupersededSplit split_superseded(const History& history, std::vector<OperationRef> refs);

}  // namespace whitewater::linearizability
