// The filter that `show` and `trace` share: which events of a trace to include.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/explain/events/event_formatter.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/result.hpp"
#include "sim/base/time.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::scenarios {

struct EventFilter {
    // `summary` has role changes, faults, crashes, and steps. `standard` leaves out timers, disk
    // traffic, deliveries, and repeated messages such as heartbeats.
    enum class Detail : std::uint8_t { summary, standard, everything };
    Detail detail = Detail::standard;
    Time from{0};
    Time to = Time::never();         // inclusive
    NodeSet nodes;                   // events at these nodes and messages to them; empty: all
    std::vector<std::string> kinds;  // names of kinds, shown at any level of detail; empty: all
    // If set, only this event and the chain of its causes.
    std::optional<sim::Seq> why;
    // At the standard level, includes the delivery of each message whose sending is included.
    bool with_arrivals = false;
    // At the standard level, includes each event at which a guest logged or sent a new text.
    bool with_remarks = false;

    bool selects_everything() const {
        return detail != Detail::summary && from == Time{0} && to == Time::never() &&
               nodes.is_empty() && kinds.empty() && !why;
    }
};

// Returns, for each event (the first at index 0), whether the filter includes it.
// REQUIRES: filter_errors() returned nothing.
std::vector<bool> selected_events(const sim::Trace& trace, const EventFilter& filter,
                                  const explain::EventFormatter& formatter);

// Returns an error for each event, kind, and node that the filter names but the trace doesn't have.
// `file` is the trace's name.
std::vector<Diagnostic> filter_errors(const sim::Trace& trace, const EventFilter& filter,
                                      const std::string& file);

}  // namespace whitewater::scenarios
