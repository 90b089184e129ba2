// Checks what the clients of a run saw.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "kv/linearizability/checker.hpp"
#include "kv/cluster/observers/operation_tracker.hpp"
#include "scenarios/verdict/exemption.hpp"
#include "scenarios/verdict/verdict.hpp"

namespace whitewater::scenarios {

struct JudgedHistory {
    std::string path;  // how it was judged: "witness", "blocks", "search"
    std::optional<Finding> finding{};
};
JudgedHistory check_history(const kv::OperationTracker& operations,
                            const linearizability::SearchBudget& budget);

// Describes where the store broke real-time order without any client noticing; empty if it didn't.
std::string unobserved_violations(const kv::OperationTracker& operations);

// Returns that as a finding. If the run has `others` beyond early warnings, it would add nothing.
std::optional<Finding> unobserved_violation(const kv::OperationTracker& operations,
                                            const std::vector<Finding>& others);

// Notes how many writes the forced clusters of a run have lost, if any.
void exempt_lost_writes(const kv::OperationTracker& operations, std::vector<Exemption>& list);

}  // namespace whitewater::scenarios
