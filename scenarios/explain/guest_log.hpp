// Reads the lines that a guest has logged, which a trace keeps as the texts of events.
#pragma once

#include <string>
#include <vector>

#include "sim/trace/trace.hpp"

namespace whitewater::explain {

// Returns the first lines of diagnostic output that the Raft logged while it handled the input
// behind the event. REQUIRES: the trace has the event.
std::vector<std::string> lines_logged_at(sim::Seq seq, const sim::Trace& trace);

// Returns "n1 logged at least 57 lines like this: ..." for the most frequent warning or error in
// the second half of the run's time, or an empty string.
std::string most_frequent_warning(const sim::Trace& trace);

}  // namespace whitewater::explain
