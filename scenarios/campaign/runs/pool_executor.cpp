// Gives each worker a few of the scenarios.
#include "scenarios/campaign/runs/pool_executor.hpp"

#include <algorithm>
#include <memory>

#include "scenarios/campaign/runs/scenario_task.hpp"

namespace whitewater::campaign {

using scenarios::RunResult;
using scenarios::Scenario;

namespace {

// The runs for each new process. Most runs take less time than starting one.
constexpr std::uint64_t scenarios_per_batch = 16;
// Persistent workers get smaller batches, because a batch costs them no new process. Once the
// shrinker accepts a scenario, the rest of its batch is wasted.
constexpr std::uint64_t persistent_batch = 2;

}  // namespace

RunResult result_in_new_process(const Scenario& scenario, const SimulationOptions& options) {
    const workers::Assignment assignment{0, scenario.setup.seed, options.is_interrupted};
    RunResult result = run_alone({scenario}, {run_options(options)}, assignment).result;
    result.raft = options.raft().name;
    return result;
}

// Returns a pool that runs each scenario with its own seed. The "seeds" that the pool counts are
// indices into `scenarios`. REQUIRES: `scenarios` isn't empty, and outlives the pool.
workers::Pool PoolExecutor::pool_for(const std::vector<Scenario>& scenarios,
                                     const ScenarioTask& task) {
    const std::vector<workers::SeedRange> work{{0, 0, scenarios.size() - 1}};
    workers::PoolOptions pool_options{.jobs = options_.jobs,
                                      .batch = scenarios_per_batch,
                                      .report = [this](const Activity&) { report_(); }};
    // The limits on the work don't end a recording, but Ctrl-C does.
    pool_options.is_interrupted = options_.is_interrupted;
    if (!task.is_recorded) pool_options.is_interrupted = [this] { return is_interrupted(); };
    // Our own Raft keeps no state between runs, and a fork costs more than most of them.
    if (options_.guest == nullptr && options_.persistent_workers == nullptr)
        options_.persistent_workers = std::make_shared<workers::PersistentWorkers>();
    if (workers::PersistentWorkers* workers = options_.persistent_workers.get()) {
        // These workers may have been forked before `scenarios` existed, so each run is sent to
        // them as an input. No run comes without one, so the task for a search stays empty.
        if (!workers->has_task()) workers->set_task(persistent_task(run_options(options_), {}));
        pool_options.batch = persistent_batch;
        pool_options.input_of = [&scenarios, task](std::uint64_t i) {
            return encode_persistent_run(scenarios[i], task);
        };
        return {work, *workers, pool_options};
    }
    const workers::WorkerTask run_seed = task_of(scenarios, task);
    const workers::WorkerTask run_scenario = [&scenarios,
                                              run_seed](const workers::Assignment& assignment) {
        const std::uint64_t index = assignment.seed;
        return run_seed({index, scenarios[index].setup.seed, assignment.should_stop});
    };
    return {work, run_scenario, pool_options};
}

// Runs the scenarios in workers, and passes their results to `next`, in order. Stops when `next`
// returns false, at a limit on the work, or after Ctrl-C. If a run has killed its worker, it is
// repeated up to that event, because the shrinker may be looking for one of its earlier findings.
void PoolExecutor::run(const std::vector<Scenario>& scenarios, const Bounds& bounds,
                       const std::function<bool(const RunResult&)>& next) {
    if (scenarios.empty()) return;
    ScenarioTask task{run_options(options_)};
    task.options.max_events = std::min(task.options.max_events, bounds.events);
    task.options.until = bounds.time;
    workers::Pool pool = pool_for(scenarios, task);
    while (const std::optional<workers::Outcome> outcome = pool.next()) {
        RunResult result = answer_of(*outcome).result;
        if (was_interrupted(result)) return;
        // `outcome->seed` is an index, which answer_of() takes for the seed if the worker has died.
        result.seed = scenarios[outcome->seed].setup.seed;
        if (outcome->death) {
            recover_lost_findings(scenarios[outcome->seed], task.options,
                                  {0, result.seed, options_.is_interrupted}, result);
            ignore_known(result, task.options.known);
        }
        count(result);
        if (!next(result) || is_interrupted()) return;
        report_();
    }
}

// Counts a result toward the limits. Runs that workers have done ahead don't count, because their
// number depends on --jobs.
void PoolExecutor::count(const RunResult& result) {
    ++used_.runs;
    used_.events += result.figures.records;
    for (const scenarios::Finding& finding : result.findings)
        if (finding.kind.is(scenarios::Family::hang)) ++used_.hangs;
}

bool PoolExecutor::is_interrupted() {
    using scenarios::Cutoff;
    if (used_.runs >= limits_.runs || used_.events >= limits_.events ||
        used_.hangs >= limits_.hangs)
        cutoff_ = Cutoff::runs;
    else if (limits_.time && std::chrono::steady_clock::now() - created_ >= *limits_.time)
        cutoff_ = Cutoff::time;
    return cutoff_ != Cutoff::none || options_.is_interrupted();
}

std::uint64_t PoolExecutor::events_for_other_seeds() const {
    return std::min(Executor::events_for_other_seeds(), limits_.events / 16);
}

bool PoolExecutor::is_applicable(const Scenario& scenario) const {
    return options_.raft().accepts(scenario);
}

sim::Trace PoolExecutor::record(const Scenario& scenario) {
    const std::vector<Scenario> only{scenario};
    const ScenarioTask task{.options = run_options(options_), .is_recorded = true};
    workers::Outcome outcome = *pool_for(only, task).next();
    outcome.seed = scenario.setup.seed;
    const Bytes binary = trace_of(outcome, only, task.options);
    return binary.empty() ? sim::Trace() : trace_in(binary);
}

}  // namespace whitewater::campaign
