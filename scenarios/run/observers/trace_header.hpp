// Notes in a trace what is needed to read it, and to repeat its run.
#pragma once

#include "scenarios/run/setup/run_options.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::scenarios {

void write_header(const Scenario& scenario, const RunOptions& options, sim::Trace& trace);

}  // namespace whitewater::scenarios
