// Runs scenarios one after another.
#include "scenarios/shrink/local_executor.hpp"

#include <algorithm>
#include <exception>

#include "scenarios/verdict/findings/findings.hpp"

namespace whitewater::scenarios {

RunResult run_here(const Scenario& scenario, RunOptions options) {
    options.seed = scenario.setup.seed;
    try {
        if (options.foresee_abort) options.abort = options.foresee_abort(scenario, options);
        return whitewater::scenarios::run(scenario, options);
    } catch (const std::exception& failure) {
        RunResult result;
        result.seed = options.seed;
        result.verdict = Verdict::internal_error;
        result.findings.push_back(finding_of(failure));
        return result;
    }
}

void LocalExecutor::run(const std::vector<Scenario>& scenarios, const Bounds& bounds,
                        const std::function<bool(const RunResult&)>& next) {
    RunOptions options = options_;
    options.max_events = std::min(options_.max_events, bounds.events);
    options.until = bounds.time;
    for (const Scenario& scenario : scenarios)
        if (!next(run_here(scenario, options))) return;
}

bool LocalExecutor::is_applicable(const Scenario& scenario) const {
    return options_.raft.accepts(scenario);
}

sim::Trace LocalExecutor::record(const Scenario& scenario) {
    sim::Trace trace;
    RunOptions options = options_;
    options.trace = &trace;
    run_here(scenario, options);
    return trace;
}

}  // namespace whitewater::scenarios
