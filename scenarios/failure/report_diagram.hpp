// The sequence diagram of a report.
#pragma once

#include <string>

#include "scenarios/failure/recorded_run.hpp"

namespace whitewater::scenarios {

// Returns a diagram in Mermaid, of at most 6,000 bytes: the events of the explanation, the messages
// that led to them, and the faults and elections. `mark` is the note at the cause. Returns an empty
// string if there are no such events.
std::string report_diagram(const RecordedRun& run, const std::string& mark);

}  // namespace whitewater::scenarios
