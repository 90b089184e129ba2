// Finds out what had happened in a run before it killed its worker.
#include <utility>

#include "tools/whitewater/campaign/workers/scenario_task.hpp"

namespace whitewater::tools {

using scenarios::RunResult;

void judge_death(const scenarios::Scenario& scenario, scenarios::RunOptions options,
                 const Assignment& assignment, RunResult& result) {
    const std::uint64_t steps = result.figures.steps;
    if (result.verdict != scenarios::Verdict::safety || steps == 0) return;
    const bool knows_any = !options.known.empty();
    options.abort = {steps, result.findings.front()};
    const Outcome again = outcome_alone(task_of({scenario}, {std::move(options)}),
                                        {0, assignment.seed, assignment.should_stop});
    RunResult whole = answer_of(again).result;
    if (again.death || whole.figures.steps != steps) return;  // the run doesn't repeat
    if (!knows_any && whole.findings.size() <= 1) return;
    whole.raft = result.raft;
    whole.standard_error = result.standard_error;
    result = std::move(whole);
}

}  // namespace whitewater::tools
