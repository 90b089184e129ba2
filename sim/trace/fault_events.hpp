// Converts between a fault and the label and details of its events.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/faults/fault.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::sim {

// Returns the row that the label of a fault_on or fault_off names, or "other" if it is unknown.
const FaultRow& row_of(const Record& event);

// Records `event`, a fault_on or fault_off, with the label, details, and text of the fault.
Seq record_fault(Timeline& timeline, Record event, const Fault& fault,
                 const std::vector<std::string>& message_kinds = {});

// Returns the fault of a fault_on or fault_off. Returns nullopt for other events, and for a fault
// that this version doesn't know. The result lacks a pattern of files, and the size of a lost end.
std::optional<Fault> fault_of(const Record& event, Details details);
inline std::optional<Fault> fault_of(const Trace& trace, Seq seq) {
    return fault_of(trace.records[seq - 1], trace.details_of(seq));
}

// Returns the fault of an event as a scenario step, or its text if this version doesn't know it.
std::string fault_as_step(const Trace& trace, Seq seq);

// Describes an event file_damaged: "bit 3 of byte 812 of 'log' flipped".
std::string damage_words(const Record& event, std::string_view path);

}  // namespace whitewater::sim
