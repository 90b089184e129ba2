// Runs scenarios in workers, and turns the death of a worker into the result of its seed.
#pragma once

#include <vector>

#include "scenarios/campaign/runs/situations.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/report/calls/call_tap.hpp"
#include "scenarios/triage/causes/separation.hpp"
#include "scenarios/workers/pool.hpp"

namespace whitewater::campaign {

// How to run each seed.
struct ScenarioTask {
    scenarios::RunOptions options;           // without seed, trace, and callbacks
    bool is_twice = false;                   // run each seed twice and compare the runs
    bool is_recorded = false;                // return the trace, too
    scenarios::CallTap::Listener on_call{};  // if set, it gets the calls of one recorded run
    // Also return which faults and features a failed run had. REQUIRES: !is_recorded.
    bool wants_ingredients = false;
    // If set, also return the run's separate failures. It says how far to look for them.
    std::optional<scenarios::SeparationScope> reach{};
    bool counts_situations = false;
};

// The result of one seed, as a worker sends it to the main process.
struct ScenarioAnswer {
    scenarios::RunResult result{};
    Bytes trace{};  // a binary trace file; empty if the task isn't recorded or the worker died
    scenarios::Ingredients ingredients{};
    std::vector<scenarios::FailedRun> failures{};
    // True if, for SeparationScope::whole_run, the run was repeated with its failures ignored, to
    // see what they hid. `continued_run` is then the result of that repetition, and `trace` belongs
    // to it, too.
    bool reran_ignoring_failures = false;
    scenarios::RunResult continued_run{};
    std::set<SituationId> situations{};  // only if the task counts them
};

// Runs one seed in this process. Unlike run_and_separate_failures(), it never repeats the run to
// separate its failures.
ScenarioAnswer simulate(const scenarios::Scenario& scenario, const ScenarioTask& task,
                        const workers::Assignment& assignment);

// A function that runs one fixed scenario and seed with the given options.
using Attempt = std::function<ScenarioAnswer(const scenarios::RunOptions&)>;
// Runs `attempt`, and returns its answer. If it has findings, repeats it with some of them ignored,
// to learn which are separate failures and which only follow from another.
ScenarioAnswer run_and_separate_failures(const Attempt& attempt,
                                         const scenarios::RunOptions& options,
                                         scenarios::SeparationScope reach);

Bytes to_bytes(const ScenarioAnswer& answer);

// Returns the task for a pool. SeedRange::scenario is an index into `scenarios`, which must outlive
// the task.
workers::WorkerTask task_of(const std::vector<scenarios::Scenario>& scenarios,
                            const ScenarioTask& task);

// Decodes the answer of task_of(). If the worker died, the result has a finding that says how.
ScenarioAnswer answer_of(const workers::Outcome& outcome);

// Recovers the findings that were lost with a dead worker. Say n1 overwrites a committed entry, and
// panics later: answer_of() knows only the panic. So this repeats the run up to the fatal event,
// and replaces `result` if that shows more. Returns the faults and features that the run had.
scenarios::Ingredients recover_lost_findings(const scenarios::Scenario& scenario,
                                             scenarios::RunOptions options,
                                             const workers::Assignment& assignment,
                                             scenarios::RunResult& result);

// Runs one seed alone in a new process.
ScenarioAnswer run_alone(const std::vector<scenarios::Scenario>& scenarios,
                         const ScenarioTask& task, const workers::Assignment& assignment);

// Returns the trace of one seed. If the run kills its worker, the trace ends before that event. If
// that was the first event, or if Ctrl-C has ended the run, the trace is empty.
Bytes trace_of(const std::vector<scenarios::Scenario>& scenarios,
               const scenarios::RunOptions& options, const workers::Assignment& assignment);
// Returns the trace in the outcome of a recorded task. If the worker died, records the run again up
// to the fatal event.
Bytes trace_of(const workers::Outcome& outcome, const std::vector<scenarios::Scenario>& scenarios,
               const scenarios::RunOptions& options);

// Reads a binary trace that was just recorded.
sim::Trace trace_in(const Bytes& binary);

// Repeats a failed run alone in a new process. If the outcome differs, adds a finding that says so,
// and the verdict becomes `nondeterministic`. REQUIRES: the task isn't recorded.
void confirm_in_new_process(const std::vector<scenarios::Scenario>& scenarios,
                            const ScenarioTask& task, const workers::Assignment& assignment,
                            scenarios::RunResult& result);

// Returns true if confirm_in_new_process() has found that the run goes differently alone. Then only
// the whole range of seeds reproduces it.
bool depends_on_earlier_runs(const scenarios::RunResult& result);
bool depends_on_earlier_runs(const scenarios::Finding& finding);

// Encodes a run of the scenario with its own seed, for persistent_task(). The scenario travels as
// printed text, so line numbers in findings refer to that text. Of `task`, only the limits, the
// known findings, and `is_recorded` travel.
Bytes encode_persistent_run(const scenarios::Scenario& scenario, const ScenarioTask& task);

// Returns a task that runs the scenario in an input from encode_persistent_run(). It passes an
// assignment without an input to `search`.
workers::WorkerTask persistent_task(const scenarios::RunOptions& options,
                                    workers::WorkerTask search);

}  // namespace whitewater::campaign
