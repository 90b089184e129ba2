// Lets persistent workers run scenarios that were made after those workers had started.
#pragma once

#include "tools/whitewater/campaign/runs/scenario_task.hpp"

namespace whitewater::tools {

// Encodes a run of the scenario with its own seed, for persistent_task(). The scenario travels as
// printed text, so line numbers in findings refer to that text. Of `task`, only the limits, the
// known findings, and `is_recorded` travel.
Bytes encode_persistent_run(const scenarios::Scenario& scenario, const ScenarioTask& task);

// Returns a task that runs the scenario in an input from encode_persistent_run(). It passes an
// assignment without an input to `search`.
WorkerTask persistent_task(const scenarios::RunOptions& options, WorkerTask search);

}  // namespace whitewater::tools
