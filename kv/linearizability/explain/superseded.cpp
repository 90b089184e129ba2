// Finds the first answer, then the last write before it, and then the writes that this supersedes.
#include "kv/linearizability/explain/superseded.hpp"

#include <algorithm>

#include "kv/linearizability/explain/budgeted_checker.hpp"

namespace whitewater::linearizability {
namespace {

bool only_writes(const Operation& operation) {
    return operation.request.kind == Kind::put || operation.request.kind == Kind::remove;
}

}  // namespace

SupersededSplit split_superseded(const History& history, std::vector<OperationRef> refs) {
    const std::vector<Operation>& operations = history.operations();
    Position first_answer = never_returned;
    for (const OperationRef& ref : refs) {
        const Operation& operation = operations[ref.operation];
        if (operation.request.kind == Kind::append) return {std::move(refs), {}, no_item};
        if (first_answer == never_returned && is_recorded(ref, operation) &&
            !only_writes(operation))
            first_answer = operation.call_position;
    }
    SupersededSplit split;
    Position last_call = 0;
    for (const OperationRef& ref : refs) {
        const Operation& operation = operations[ref.operation];
        if (operation.call_position >= first_answer) break;
        if (!is_recorded(ref, operation) || !only_writes(operation) ||
            operation.return_position >= first_answer)
            continue;
        last_call = operation.call_position;
        split.by = ref.operation;
    }
    for (const OperationRef& ref : refs) {
        const Operation& operation = operations[ref.operation];
        const bool is_superseded = is_recorded(ref, operation) && only_writes(operation) &&
                                   operation.return_position < last_call;
        (is_superseded ? split.superseded : split.kept).push_back(ref);
    }
    if (split.superseded.empty()) split.by = no_item;
    return split;
}

}  // namespace whitewater::linearizability
