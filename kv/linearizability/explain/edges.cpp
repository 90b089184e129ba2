// Derives constraints from real time and from reads.
#include "kv/linearizability/explain/edges.hpp"

#include <algorithm>
#include <map>

#include "kv/linearizability/explain/observed.hpp"

namespace whitewater::linearizability {
namespace {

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

}  // namespace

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

}  // namespace whitewater::linearizability
