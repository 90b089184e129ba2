// The lines that another Raft has logged, which a trace keeps as the texts of events.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "sim/trace.hpp"

namespace whitewater::kv {

class GuestLog {
  public:
    // `trace` must outlive it.
    explicit GuestLog(const sim::Trace& trace) : trace_(trace) {}

    // Returns the first lines of the call in which the event happened, unless it has returned them
    // before. REQUIRES: the trace has the event.
    std::vector<std::string> take_lines_of(sim::Seq seq);

    // Returns "n1 logged this at least 57 times: ..." for the most frequent warning or error in the
    // second half of the run's time, or an empty string.
    std::string repeated_complaint() const;

  private:
    const sim::Trace& trace_;
    std::set<sim::Seq> taken_;  // the inputs of calls
};

}  // namespace whitewater::kv
