// Explains why a key has no linearization, in one sentence and by a few operations.
#pragma once

#include "kv/linearizability/explain/reduction.hpp"
#include "kv/linearizability/history/verdict.hpp"

namespace whitewater::linearizability {

// Explains the violation within the limits of `budget`.
Violation explain(const History& history, const BadKey& bad, const SearchBudget& budget);

}  // namespace whitewater::linearizability
