// Converts traces to formats that other programs read.
#pragma once

#include <string>
#include <string_view>

#include "scenarios/explain/events/diagram.hpp"
#include "scenarios/export/event_filter.hpp"
#include "sim/trace/files/json.hpp"
#include "sim/trace/files/json_text.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::scenarios {

using TextOut = sim::TextOut;

// Returns the text as a JSON string, with its quotes.
inline std::string json_string(std::string_view text) {
    std::string json;
    sim::append_string(json, text);
    return json;
}

// Writes a log for ShiViz, with a line for each selected event: number, time, kind, host, vector
// clock, and description. The log starts with the regular expression that ShiViz needs. Steps and
// faults have the host "scenario".
//
// The vector clock of an event counts, for each host, the selected events that happened before it,
// and the event itself. Events that are left out still carry the order from one host to another.
void write_shiviz(const sim::Trace& trace, const EventFilter& filter, const TextOut& out);

// Has the groups that ShiViz requires (host, clock, and event) and three more that it displays.
extern const std::string_view shiviz_expression;

// Writes Chrome's trace event format (JSON) for ui.perfetto.dev and chrome://tracing. Each node is
// a process with tracks for its role and term, messages, events, and disk. Each client is a process
// with a track for its operations. Arrows connect the sending of a message to its deliveries and
// losses. Counters show the last, durable, committed, and applied entry of each log.
void write_perfetto(const sim::Trace& trace, const EventFilter& filter, const TextOut& out);

// Writes a sequence diagram of the selected events, with an arrow for each message when it arrives
// or is lost, and a note for each other event. If they don't all fit, the diagram shows the first
// ones. If the filter selects everything, it shows the last ones before the failure or the end of
// the run. Notes say where events are missing. Returns the number of events left out.
std::size_t write_mermaid(const sim::Trace& trace, const EventFilter& filter,
                          const explain::MermaidSize& size, const TextOut& out);

// Writes the operations of the clients as JSON Lines (tools/docs/histories.md).
// `whitewater check` gives this history the same verdict as the trace. If the trace has no history,
// writes nothing and returns an error.
Result<void> write_history(const sim::Trace& trace, const std::string& file, const TextOut& out);

}  // namespace whitewater::scenarios
