// Lets persistent workers run scenarios that were made after those workers had started.
#pragma once

#include "tools/whitewater/campaign/workers/scenario_task.hpp"

namespace whitewater::tools {

// Returns the input for one run with the scenario's own seed. It holds the scenario as text, so the
// lines in findings are those of that text. Of the task, it holds what differs within a campaign:
// the bounds, the known findings, and whether to record.
Bytes input_for(const scenarios::Scenario& scenario, const ScenarioTask& task);

// Returns a task that answers such inputs like task_of(), and passes other seeds to `search`.
Task persistent_task(const scenarios::RunOptions& options, Task search);

}  // namespace whitewater::tools
