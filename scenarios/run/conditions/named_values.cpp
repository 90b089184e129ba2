// Compares the result of an operation with the outcomes that a scenario allows.
#include "scenarios/run/conditions/named_values.hpp"

#include <algorithm>

namespace whitewater::scenarios {

namespace {

// Returns true if `result` is this outcome.
bool is_outcome(const Outcome& outcome, OperationKind kind, const kv::OperationResult& result) {
    using Ending = kv::OperationResult::Ending;
    if (outcome.kind == Outcome::Kind::any_outcome) return true;
    if (outcome.kind == Outcome::Kind::any_answer) return result.ending == Ending::answered;
    if (outcome.kind == Outcome::Kind::refused) return result.ending == Ending::refused;
    if (outcome.kind == Outcome::Kind::timeout) return result.ending == Ending::timed_out;
    if (result.ending != Ending::answered) return false;
    const bool is_get = kind == OperationKind::get;
    const bool is_done = result.response.outcome == kv::Outcome::ok;
    if (outcome.kind == Outcome::Kind::value)
        return is_get && result.response.value == std::optional(outcome.value);
    if (outcome.kind == Outcome::Kind::none)
        return is_get && is_done && !result.response.value.has_value();
    return outcome.kind == (is_done ? Outcome::Kind::ok : Outcome::Kind::failed);
}

}  // namespace

bool matches(const std::vector<Outcome>& outcomes, OperationKind kind,
             const kv::OperationResult& result) {
    return std::any_of(outcomes.begin(), outcomes.end(),
                       [&](const Outcome& outcome) { return is_outcome(outcome, kind, result); });
}

}  // namespace whitewater::scenarios
