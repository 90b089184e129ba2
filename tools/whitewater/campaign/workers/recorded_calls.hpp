// Records a run in a worker, together with the calls to its Raft.
#pragma once

#include "scenarios/failure/recorded_run.hpp"
#include "scenarios/runner/run.hpp"

namespace whitewater::tools {

// Runs `run.scenario` with its own seed, and fills in the trace and the calls. If the run ends its
// process, the calls include the last one. Returns the trace as trace_of() does.
Bytes record_with_calls(scenarios::RecordedRun& run, const scenarios::RunOptions& options);

}  // namespace whitewater::tools
