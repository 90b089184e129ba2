// Checks that a failure doesn't depend on the seeds that ran before it.
#pragma once

#include <vector>

#include "tools/whitewater/campaign/workers/scenario_task.hpp"

namespace whitewater::tools {

// Repeats a failed run alone in a new process. If the outcome differs, adds a finding that says so,
// and the verdict becomes `nondeterministic`. REQUIRES: the task isn't recorded.
void confirm(const std::vector<scenarios::Scenario>& scenarios, const ScenarioTask& task,
             const Assignment& assignment, scenarios::RunResult& result);

// Returns whether confirm() found that. Then only all seeds together reproduce the result.
bool depends_on_earlier_runs(const scenarios::RunResult& result);

}  // namespace whitewater::tools
