// Runs scenarios in workers, and turns the death of a worker into the result of its seed.
#pragma once

#include <vector>

#include "scenarios/failure/call_tap.hpp"
#include "scenarios/failure/cause/separation.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/runner/run.hpp"
#include "tools/whitewater/campaign/workers/pool.hpp"

namespace whitewater::tools {

// How to run each seed.
struct ScenarioTask {
    scenarios::RunOptions options;           // without seed, trace, and callbacks
    bool is_twice = false;                   // run each seed twice and compare the runs
    bool is_recorded = false;                // return the trace, too
    scenarios::CallTap::Listener on_call{};  // if set, it gets the calls of one recorded run
    bool has_ingredients = false;  // return those of a failed run; only if it isn't recorded
    std::optional<scenarios::Reach> reach{};  // if set, also return the run's separate failures
};

struct ScenarioAnswer {
    scenarios::RunResult result{};
    Bytes trace{};  // a binary trace file; empty if the task isn't recorded or the worker died
    scenarios::Ingredients ingredients{};
    std::vector<scenarios::FailedRun> failures{};
    // With Reach::whole_run: how the run went on behind its failures, if it could. `trace` is then
    // that of this run, too.
    bool has_continued = false;
    scenarios::RunResult continued_run{};
};

// Runs one seed in this process, without regard to `task.reach`.
ScenarioAnswer simulate(const scenarios::Scenario& scenario, const ScenarioTask& task,
                        const Assignment& assignment);

// Runs one seed with these options.
using Attempt = std::function<ScenarioAnswer(const scenarios::RunOptions&)>;
// Returns the answer of a first attempt, and makes further ones to separate its failures.
ScenarioAnswer with_failures(const Attempt& attempt, const scenarios::RunOptions& options,
                             scenarios::Reach reach);

Bytes to_bytes(const ScenarioAnswer& answer);

// Returns the task for a pool. SeedRange::scenario is an index into `scenarios`, which must outlive
// the task.
Task task_of(const std::vector<scenarios::Scenario>& scenarios, const ScenarioTask& task);

// Returns the answer of that task. If the worker died, the result has a finding that says how.
ScenarioAnswer answer_of(const Outcome& outcome);

// A worker takes the findings of its run with it. But they may be the cause of its death. So this
// repeats the run up to the death, and replaces `result`, which is that of answer_of(). The run may
// end earlier, if the worker died behind its findings. Returns the ingredients of the run.
scenarios::Ingredients judge_death(const scenarios::Scenario& scenario,
                                   scenarios::RunOptions options, const Assignment& assignment,
                                   scenarios::RunResult& result);

// Runs one seed alone in a new process.
ScenarioAnswer run_alone(const std::vector<scenarios::Scenario>& scenarios,
                         const ScenarioTask& task, const Assignment& assignment);

// Returns the trace of one seed. If the run kills its worker, the trace ends before that event. If
// that was the first event, the trace is empty.
Bytes trace_of(const std::vector<scenarios::Scenario>& scenarios,
               const scenarios::RunOptions& options, const Assignment& assignment);
// Does the same with the outcome of a recorded task.
Bytes trace_of(const Outcome& outcome, const std::vector<scenarios::Scenario>& scenarios,
               const scenarios::RunOptions& options);

// Reads a binary trace that was just recorded.
sim::Trace trace_in(const Bytes& binary);

// The finding is called "crash", "assertion", "exit", "hang", "lost", or "interrupted". A run is
// lost if somebody else killed the worker, because then nobody knows what the run would have shown.
scenarios::Finding finding_for(const Death& death);

// Repeats a failed run alone in a new process. If the outcome differs, adds a finding that says so,
// and the verdict becomes `nondeterministic`. REQUIRES: the task isn't recorded.
void confirm(const std::vector<scenarios::Scenario>& scenarios, const ScenarioTask& task,
             const Assignment& assignment, scenarios::RunResult& result);

// Returns whether confirm() found that. Then only all seeds together reproduce the result.
bool depends_on_earlier_runs(const scenarios::RunResult& result);
bool depends_on_earlier_runs(const scenarios::Finding& finding);

}  // namespace whitewater::tools
