// Checks whether a history is linearizable, and proves or explains the answer.
//
// A history is linearizable (Herlihy and Wing, TOPLAS 1990) if its operations can be put into one
// order, a linearization, with two properties:
// - A single copy of the store that executes them in this order gives the same answers.
// - The order respects real time: an operation that returned before another was called comes first.
//
// An operation of unknown outcome may come anywhere after its call, or be left out. An operation
// that certainly did not happen is left out.
//
//     History history;
//     history.invoke(OperationId{1}, client(1), Request::put("x", "1"), Time{1'000});
//     history.complete(OperationId{1}, Response::done(), Time{4'000});
//     ...
//     const Verdict verdict = check(history);
//     if (verdict.violation) std::cout << verdict.violation->sentence << ".\n";
//
// Deciding this is NP-complete. If most values are written only once, 100,000 operations take less
// than a second. If values repeat, a search may run out of its budget; the verdict is then
// `undecided`.
#pragma once

#include <optional>
#include <span>

#include "kv/linearizability/history/history.hpp"
#include "kv/linearizability/history/verdict.hpp"

namespace whitewater::linearizability {

// Checks whether `history` is linearizable, and explains a violation.
Verdict check(const History& history, const SearchBudget& budget = {});

// Does the same without the explanation: Violation::key is the only field that is set.
Verdict judge(const History& history, const SearchBudget& budget = {});

// Tries `witness` first: the operations that took effect, reads included, in the order in which
// they did. A simulator knows this order from its commits. A correct witness proves the history
// linearizable in one pass. A wrong one proves nothing, so the other methods decide.
Verdict check(const History& history, std::span<const OperationId> witness,
              const SearchBudget& budget = {});

// Returns nullopt if `order` is a linearization of `history`, or else the first defect.
//
// Every `ok` verdict rests on this function. It replays the store and checks real-time order in one
// pass, and it shares no code with the search.
std::optional<OrderDefect> verify_order(const History& history, std::span<const OperationId> order);

}  // namespace whitewater::linearizability
