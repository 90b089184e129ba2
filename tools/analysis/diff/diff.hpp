// Compares two runs: the events that they share, where they diverge, and the consequences.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "scenarios/explain/events/event_formatter.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::analysis {

// An event that differs between the traces A and B.
struct Difference {
    enum class Kind : std::uint8_t {
        moved,    // the same event at a different time or with a different cause
        changed,  // the same event with different details
        only_a,
        only_b
    };
    Kind kind{};
    std::uint32_t a = 0;  // the event's number; 0: not in this trace
    std::uint32_t b = 0;
    // The root difference that may have led to this one, as an index into Comparison::roots.
    // `from_scenario` if the scenarios themselves differ here.
    std::uint32_t root = 0;

    bool is_in_both() const { return a != 0 && b != 0; }
};
inline constexpr std::uint32_t from_scenario = 0xFFFFFFFFU;

struct Comparison {
    std::uint64_t same = 0;
    std::vector<Difference> differences;  // sorted by time
    // Differences that no earlier one explains, as indices into `differences`. The runs diverge at
    // the first.
    std::vector<std::size_t> roots;
    // If the first root is an action of a server: the input that it answers, which both runs have.
    std::optional<Difference> input_of_first_root;
};

// Compares two traces in O(n log n). Events are paired by their EventNames. If a client's n-th
// operation differs between A and B, the two operations are still treated as one that changed.
//
// A difference follows from an earlier one that may have caused it: its cause differs, or an
// earlier difference reached its node, directly or through a message. If a message that was sent
// alike in both runs ends differently, that is a root, because the network decides it from the
// message alone.
Comparison compare(const sim::Trace& a, const sim::Trace& b);

// Returns the event that began the call in which this one happened. That may be the event itself.
sim::Seq input_of(const sim::Trace& trace, sim::Seq event);

// Gives events names that are the same in two runs, whatever their numbers and times.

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
    return explain::ends_message(record) && record.msg != 0 && record.msg < record.seq;
}

}  // namespace whitewater::analysis
