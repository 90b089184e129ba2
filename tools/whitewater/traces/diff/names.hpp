// Gives events names that are the same in two runs, whatever their numbers and times.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "scenarios/explain/events/event_formatter.hpp"

namespace whitewater::tools {

// Two events with the same name are the same event. A name is a hash of what identifies an event:
// - a message: sender, receiver, kind, term, index, and operation
// - a delivery or loss: the message and its copy
// - a request or result of a client: the operation
// - a log entry: index and term
// - a timer, or an event of an unknown kind: the name of its cause
// Events that still have the same name are numbered. Names use words, not the numbers of a schema,
// so traces of different versions can be compared.
struct EventNames {
    std::vector<std::uint64_t> names;  // by event, the first at index 0; all different
    // Hashes of everything else: fields, text, and state changes. They leave out the event's
    // number, time, and cause, and fields that only count (tickets, tokens, lines of the scenario).
    std::vector<std::uint64_t> contents;
};
// Maps operations of one trace to the operations of another that they stand for.
using OperationAliases = std::map<OperationId, OperationId>;
EventNames event_names(const sim::Trace& trace, const OperationAliases& aliases = {});

// Finds clients whose n-th operation differs between the traces. Maps the operation in `b` to the
// one in `a`, so that their results can be compared.
OperationAliases replaced_operations(const sim::Trace& a, const sim::Trace& b);

// Returns true if the event delivers or loses a message whose sending is in the trace.
inline bool ends_earlier_message(const sim::Record& record) {
    return scenarios::ends_message(record) && record.msg != 0 && record.msg < record.seq;
}

}  // namespace whitewater::tools
