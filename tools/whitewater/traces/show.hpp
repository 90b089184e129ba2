// Formats a run as text, with one event per line and one column per node.
#pragma once

#include <cstddef>

#include "scenarios/export/event_filter.hpp"
#include "sim/trace/files/json.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::tools {

struct ShowOptions : scenarios::EventFilter {
    std::size_t width = 0;  // lines are truncated to this many characters; 0: they are not
    std::size_t wrap = 0;   // lines are wrapped at this many characters; 0: they are not
    bool has_colors = false;
};

// Writes a heading with the scenario, then a line for each selected event: the time, the event's
// number, the roles and terms of the nodes after it, and what happened:
//
//      0.153500s     10  [L1] .1   .0   n1 becomes leader in term 1
//
// L leader, c candidate, p pre-candidate, . follower, o learner, z paused, x down, blank: not
// started. The number is the node's term. Brackets mark the node where the event happened. Control
// characters are escaped, because keys and values can contain anything. With `why`, the text also
// has each change of state and the reasons for lost messages.
// REQUIRES: filter_errors() returned nothing.
void write_events(const sim::Trace& trace, const ShowOptions& options, const sim::TextOut& out);

// Writes the same heading and columns, but only for the few lines of reasons_for() the event `why`.
// REQUIRES: the trace has that event.
void write_reasons(const sim::Trace& trace, const ShowOptions& options, const sim::TextOut& out);

}  // namespace whitewater::tools
