// Reads the lines that a guest has logged, which a trace keeps as the texts of events.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "sim/trace/trace.hpp"

namespace whitewater::explain {

// The diagnostic output (not the Raft log) of a Raft that runs through an adapter.
class GuestLog {
  public:
    // `trace` must outlive it.
    explicit GuestLog(const sim::Trace& trace) : trace_(trace) {}

    // Returns the first lines that the Raft logged while it handled the input behind the event.
    // Returns none if it has already returned the lines of that input. REQUIRES: the trace has the
    // event.
    std::vector<std::string> take_lines_of(sim::Seq seq);

    // Returns "n1 logged at least 57 lines like this: ..." for the most frequent warning or error
    // in the second half of the run's time, or an empty string.
    std::string most_frequent_warning() const;

  private:
    const sim::Trace& trace_;
    std::set<sim::Seq> taken_;  // the inputs whose lines were returned
};

}  // namespace whitewater::explain
