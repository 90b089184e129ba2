// Assembles a violation: the key, the sentence, the core, and the longest order found.

#include <algorithm>
#include <map>

#include "kv/linearizability/explain/observed.hpp"
#include "kv/linearizability/explain/sentence.hpp"
#include "kv/linearizability/history/verdict.hpp"

namespace whitewater::linearizability {

namespace {

// Explains why operations can't be ordered: which must come before which.

// Returns the only operation that can have written what `reader` saw. Returns null if there are
// none or several, or if it saw the initial value.
const Operation* only_writer_for(const History& history, const Operation& reader) {
    if (!shows_value(reader)) return nullptr;
    const Value value = value_shown(reader);
    if (value == history.initial()) return nullptr;
    const Operation* writer = nullptr;
    for (const Operation& candidate : history.operations()) {
        const bool is_possible =
            &candidate != &reader && candidate.request.key == reader.request.key &&
            candidate.call_position < reader.return_position && could_leave(candidate, value);
        if (is_possible && writer != nullptr) return nullptr;
        if (is_possible) writer = &candidate;
    }
    return writer;
}

// Returns the constraints between the operations of the core and the writes that these must have
// read. Leaves out real-time constraints that follow from others. A read is linked to a write only
// if no other write can have left the value.
std::vector<Edge> edges_between(const History& history, const std::vector<OperationId>& core) {
    std::vector<Edge> edges;
    std::map<Position, const Operation*> involved;  // by call
    for (const OperationId id : core) {
        const auto index = history.find(id);
        if (!index) continue;
        const Operation& reader = history.operations()[*index];
        involved[reader.call_position] = &reader;
        if (const Operation* writer = only_writer_for(history, reader)) {
            edges.push_back({writer->id, id, Edge::Reason::was_read});
            involved[writer->call_position] = writer;
        }
    }
    for (const auto& [ignored, from] : involved) {
        // If an operation lies wholly between two others, their order follows from its edges. So
        // the edges end with the first return of an operation that was called after `from`
        // returned.
        Position first_return = never_returned;
        for (const auto& [call, to] : involved) {
            if (call <= from->return_position || call > first_return) continue;
            edges.push_back({from->id, to->id, Edge::Reason::returned_before});
            first_return = std::min(first_return, to->return_position);
        }
    }
    return edges;
}

// For a larger core, edges are left out: there would be many, and nobody would read them.
constexpr std::size_t max_core_with_edges = 60;

// If a larger core has a sentence about two of its answers, only these are listed.
constexpr std::size_t max_core_in_full = 20;

// Moves all answers but the two of the sentence from the core to the group that need not be listed.
void list_only(std::uint32_t culprit, std::uint32_t contradicted_by, Reduced& reduced) {
    for (const std::uint32_t index : reduced.core)
        if (index != culprit && index != contradicted_by) reduced.superseded.push_back(index);
    std::ranges::sort(reduced.superseded);
    reduced.core = {culprit, contradicted_by};
    std::ranges::sort(reduced.core);
}

}  // namespace

Violation explain(const History& history, const BadKey& bad, const SearchBudget& budget) {
    Reduced reduced = reduce(history, bad, budget);
    const auto id = [&](std::uint32_t index) { return history.operations()[index].id; };
    Violation violation;
    violation.key = bad.operations.key;
    const auto contradicted_by = put_into_words(history, bad.operations, reduced, violation);
    violation.is_core_minimal = reduced.is_minimal;
    violation.visits = reduced.visits;
    const TurningPoint& turn = reduced.turn;
    if (contradicted_by && reduced.core.size() > max_core_in_full)
        list_only(turn.culprit, *contradicted_by, reduced);
    violation.core.push_back(id(turn.culprit));
    for (const std::uint32_t index : reduced.core)
        if (index != turn.culprit) violation.core.push_back(id(index));
    if (violation.core.size() <= max_core_with_edges)
        violation.edges = edges_between(history, violation.core);
    violation.superseded_count = reduced.superseded.size();
    for (const std::uint32_t index : reduced.superseded) violation.core.push_back(id(index));
    for (const std::uint32_t index : turn.order) violation.prefix.push_back(id(index));
    for (const std::uint32_t index : turn.unplaced) violation.unplaced.push_back(id(index));
    return violation;
}

}  // namespace whitewater::linearizability
