// Checks parts of a history within the budget for its explanation.
#pragma once

#include <algorithm>
#include <cstdint>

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

}  // namespace whitewater::linearizability
