// Gives each worker a few of the scenarios.
#include "tools/whitewater/campaign/workers/pool_executor.hpp"

#include <algorithm>

#include "tools/whitewater/campaign/workers/scenario_task.hpp"

namespace whitewater::tools {

using scenarios::RunResult;
using scenarios::Scenario;

namespace {

// Most runs take less time than a new process.
constexpr std::uint64_t batch = 16;

}  // namespace

RunResult result_alone(const Scenario& scenario, const SimulationOptions& options) {
    const Assignment assignment{0, scenario.setup.seed, options.is_interrupted};
    RunResult result = run_alone({scenario}, {run_options(options)}, assignment).result;
    result.raft = options.raft();
    ignore_known(result, options.known);  // also if the worker died
    return result;
}

Bytes trace_alone(const Scenario& scenario, const SimulationOptions& options) {
    return trace_of({scenario}, run_options(options), {0, scenario.setup.seed, nullptr});
}

void PoolExecutor::run(const std::vector<Scenario>& scenarios, const Bounds& bounds,
                       const std::function<bool(const RunResult&)>& next) {
    if (scenarios.empty()) return;
    ScenarioTask task{tools::run_options(options_)};
    task.options.max_events = std::min(task.options.max_events, bounds.events);
    task.options.until = bounds.time;
    // A pool counts seeds. Here, each scenario has its own, so the pool counts the scenarios.
    const Task run_seed = task_of(scenarios, task);
    const Task run_scenario = [&](const Assignment& assignment) {
        const std::size_t index = assignment.seed;
        return run_seed({index, scenarios[index].setup.seed, assignment.should_stop});
    };
    Pool pool({{0, 0, scenarios.size() - 1}}, run_scenario,
              {.jobs = options_.jobs,
               .batch = batch,
               .is_interrupted = options_.is_interrupted,
               .report = [this](const Activity&) { report_(); }});
    while (const std::optional<Outcome> outcome = pool.next()) {
        RunResult result = answer_of(*outcome).result;
        if (was_interrupted(result)) return;
        result.seed = scenarios[outcome->seed].setup.seed;
        if (outcome->death)
            judge_death(scenarios[outcome->seed], task.options,
                        {0, result.seed, options_.is_interrupted}, result);
        ignore_known(result, options_.known);  // also if the worker died
        if (!next(result)) return;
        report_();
    }
}

bool PoolExecutor::is_applicable(const Scenario& scenario) const {
    return options_.guest == nullptr || options_.guest->raft().obstacle(scenario).empty();
}

sim::Trace PoolExecutor::record(const Scenario& scenario) {
    const Bytes binary = trace_alone(scenario, options_);
    return binary.empty() ? sim::Trace() : trace_in(binary);
}

}  // namespace whitewater::tools
