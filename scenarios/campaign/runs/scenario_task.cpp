// Executes runs in a worker, and decodes their results in the main process.
#include "scenarios/campaign/runs/scenario_task.hpp"

#include <fmt/format.h>

#include <exception>
#include <optional>
#include <utility>

#include "scenarios/campaign/runs/result_bytes.hpp"
#include "scenarios/host/interrupt.hpp"
#include "scenarios/run/run.hpp"
#include "scenarios/triage/causes/ingredients.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "sim/base/check.hpp"
#include "sim/base/text.hpp"
#include "sim/trace/files/binary.hpp"

namespace whitewater::campaign {

using scenarios::Finding;
using scenarios::RunOptions;
using scenarios::RunResult;
using scenarios::Scenario;
using scenarios::Verdict;

namespace {

// Returns the result of a run that an exception or the death of its worker ended.
RunResult result_with(const scenarios::Finding& finding, std::uint64_t seed) {
    RunResult result;
    result.seed = seed;
    result.fail_only_by(finding);
    return result;
}

// Thrown to end a repeated run just before the event that killed its first worker.
struct EndOfRecording {
    scenarios::Finding finding;
};

using RunFunction = RunResult (*)(const Scenario&, const RunOptions&);

// Runs the scenario with `runner`. If an exception ends the run, returns a result whose finding
// describes that, so that the worker survives and can still send the trace.
RunResult run_scenario(const Scenario& scenario, const RunOptions& options, RunFunction runner) {
    scenarios::Finding finding;
    try {
        return runner(scenario, options);
    } catch (const std::exception& failure) {
        finding = scenarios::finding_of(failure);
        finding.at = activity().now;
    } catch (const EndOfRecording& end) {
        // trace_of() has stopped the run just before the event that killed an earlier worker.
        finding = end.finding;
    }
    finding.event = activity().event;
    // The runner didn't get to its end, where it would have given the trace its findings.
    if (options.recording != nullptr && options.trace != nullptr)
        scenarios::set_findings(*options.trace, {finding});
    RunResult result = result_with(finding, options.seed);
    ignore_known(result, options.known);
    return result;
}

// Runs one seed, and returns the result with all that the task asks for: the trace, the faults and
// features of a failed run, and the situations. Each of these needs a sink for the events. The
// sinks form a chain: each new one passes the events on to the previous `recording`.
ScenarioAnswer answer_for(const Scenario& scenario, const ScenarioTask& task,
                          const workers::Assignment& assignment) {
    sim::Trace trace;
    std::optional<sim::BinaryRecording> recording;
    RunOptions options = task.options;
    options.seed = assignment.seed;
    options.is_interrupted = assignment.should_stop;
    if (task.is_recorded) options.trace = &trace;
    // Two runs are compared event by event, so their events stay in memory.
    if (task.is_recorded && !task.is_twice) options.recording = &recording.emplace();
    std::optional<scenarios::CallTap> tap;
    if (task.on_call) tap.emplace(options, task.on_call);
    std::optional<scenarios::EventKeeper> keeper;
    if (task.wants_ingredients) options.recording = &keeper.emplace(options.recording);
    std::optional<SituationMeter> meter;
    if (task.counts_situations)
        options.recording = &meter.emplace(scenario.setup, options.recording);
    ScenarioAnswer answer{
        run_scenario(scenario, options, task.is_twice ? scenarios::run_twice : scenarios::run)};
    if (meter) answer.situations = meter->situations();
    if (keeper && !answer.result.findings.empty())
        answer.ingredients =
            ingredients_of(answer.result, keeper->trace(), scenario.setup, options.raft.guest);
    if (!task.is_recorded) return answer;
    trace.version = WHITEWATER_VERSION;
    answer.trace = recording.has_value() ? recording->file(trace) : to_binary(trace);
    return answer;
}

}  // namespace

// Nearly all runs of our own Raft pass, and all are deterministic. So they keep no events, and one
// that fails is repeated for its ingredients. A library fails too often for that, and may not fail
// again.
ScenarioAnswer simulate(const Scenario& scenario, const ScenarioTask& task,
                        const workers::Assignment& assignment) {
    if (task.wants_ingredients && !task.is_recorded && !task.is_twice &&
        task.options.raft.is_ours()) {
        ScenarioTask quick = task;
        quick.wants_ingredients = false;
        ScenarioAnswer answer = answer_for(scenario, quick, assignment);
        if (answer.result.findings.empty() || was_interrupted(answer.result)) return answer;
    }
    return answer_for(scenario, task, assignment);
}

// Runs `attempt`, and tells the separate failures of a failed run from their consequences. For
// that, failures_in() repeats the run with some IDs marked as known, so that it goes on past them.
// With SeparationScope::whole_run, the answer also has the result and trace of the last repetition.
ScenarioAnswer run_and_separate_failures(const Attempt& attempt, const RunOptions& options,
                                         scenarios::SeparationScope reach) {
    ScenarioAnswer answer = attempt(options);
    if (answer.result.findings.empty()) return answer;
    std::optional<ScenarioAnswer> last_repetition;
    const auto repeat = [&](const std::set<std::string>& known, std::uint64_t events) {
        RunOptions repeat_options = with_known_ids(options, known);
        repeat_options.max_events = std::min(repeat_options.max_events, events);
        last_repetition = attempt(repeat_options);
        // We marked these IDs as known only for this repetition, so the summary must not list them.
        std::erase_if(last_repetition->result.exemptions,
                      [&known](const scenarios::Exemption& exemption) {
                          return known.contains(exemption.known_word());
                      });
        return scenarios::ObservedRun{last_repetition->result, last_repetition->ingredients};
    };
    answer.failures = failures_in({answer.result, answer.ingredients}, repeat, reach);
    // After Ctrl-C, the list of failures may be incomplete, so the whole run counts as interrupted.
    if (last_repetition && was_interrupted(last_repetition->result)) return *last_repetition;
    answer.reran_ignoring_failures =
        last_repetition && reach == scenarios::SeparationScope::whole_run;
    if (!answer.reran_ignoring_failures) return answer;
    answer.continued_run = std::move(last_repetition->result);
    answer.trace = std::move(last_repetition->trace);
    return answer;
}

Bytes to_bytes(const ScenarioAnswer& answer) {
    Bytes bytes = serialized(answer.result, answer.ingredients, answer.failures, answer.situations,
                             answer.reran_ignoring_failures);
    Writer writer(bytes);
    if (answer.reran_ignoring_failures) write_value(answer.continued_run, writer);
    writer.raw(answer.trace);
    return bytes;
}

workers::WorkerTask task_of(const std::vector<Scenario>& scenarios, const ScenarioTask& task) {
    return [&scenarios, task](const workers::Assignment& assignment) {
        const Scenario& scenario = scenarios[assignment.scenario];
        // A violation that the scenario expects is no failure, so it isn't worth more runs.
        if (!task.reach || scenario.setup.must)
            return to_bytes(simulate(scenario, task, assignment));
        const auto attempt = [&](const RunOptions& options) {
            ScenarioTask attempt_task = task;
            attempt_task.options = options;
            return simulate(scenario, attempt_task, assignment);
        };
        return to_bytes(run_and_separate_failures(attempt, task.options, *task.reach));
    };
}

// Decodes what to_bytes() wrote in the worker. A dead worker has sent nothing, so its result is
// made from the activity that it left in shared memory.
ScenarioAnswer answer_of(const workers::Outcome& outcome) {
    ScenarioAnswer answer;
    if (!outcome.death.has_value()) {
        Reader reader(outcome.answer);
        answer.result = read_value<RunResult>(reader);
        answer.ingredients = read_value<scenarios::Ingredients>(reader);
        answer.failures = read_value<std::vector<scenarios::FailedRun>>(reader);
        answer.situations = read_value<std::set<SituationId>>(reader);
        answer.reran_ignoring_failures = read_value<bool>(reader);
        if (answer.reran_ignoring_failures) answer.continued_run = read_value<RunResult>(reader);
        CHECK(reader.ok(), "a worker sent an incomplete result");
        if (!answer.result.findings.empty()) answer.result.standard_error = outcome.output;
        // The trace comes last, without a size.
        const ByteView trace = reader.raw(reader.remaining());
        answer.trace.assign_range(trace);
        return answer;
    }
    const Activity& activity = outcome.death->activity;
    RunResult& result = answer.result =
        result_with(workers::finding_for(*outcome.death), outcome.seed);
    result.standard_error = outcome.death->output;
    result.figures.ended = activity.now;
    // recover_lost_findings() ends its repetition of the run at this step.
    result.figures.steps = activity.steps;
    result.figures.records = activity.event;
    return answer;
}

ScenarioAnswer run_alone(const std::vector<Scenario>& scenarios, const ScenarioTask& task,
                         const workers::Assignment& assignment) {
    const workers::Outcome outcome = workers::outcome_alone(task_of(scenarios, task), assignment);
    ScenarioAnswer answer = answer_of(outcome);
    // A worker that survived has already ranked its findings. Ranking them again would put a mere
    // wrong step, which `raft audit on` reports, before a broken rule of Raft.
    if (!outcome.death) return answer;
    recover_lost_findings(scenarios[assignment.scenario], task.options, assignment, answer.result);
    ignore_known(answer.result, task.options.known);
    return answer;
}

Bytes trace_of(const std::vector<Scenario>& scenarios, const RunOptions& options,
               const workers::Assignment& assignment) {
    const workers::WorkerTask whole = task_of(scenarios, {.options = options, .is_recorded = true});
    return trace_of(workers::outcome_alone(whole, assignment), scenarios, options);
}

// Returns the recorded trace. A worker that died took its trace with it, so this records the run
// again, and ends it just before the fatal event.
Bytes trace_of(const workers::Outcome& outcome, const std::vector<Scenario>& scenarios,
               const RunOptions& options) {
    ScenarioAnswer answer = answer_of(outcome);
    if (was_interrupted(answer.result)) return {};
    if (!outcome.death.has_value()) return std::move(answer.trace);
    const workers::Death& death = *outcome.death;
    if (death.activity.steps == 0) return {};
    ScenarioTask partial{.options = options, .is_recorded = true};
    partial.options.watch = [&death](const kv::Cluster& cluster) {
        if (cluster.world().steps() >= death.activity.steps)
            throw EndOfRecording{workers::finding_for(death)};
    };
    const workers::Assignment assignment{outcome.scenario, outcome.seed, host::is_grace_over};
    answer = answer_of(workers::outcome_alone(task_of(scenarios, partial), assignment));
    return was_interrupted(answer.result) ? Bytes() : std::move(answer.trace);
}

sim::Trace trace_in(const Bytes& binary) {
    Result<sim::Trace> trace = sim::from_binary(binary, "the recorded run");
    CHECK(bool(trace), "cannot read a trace that was just recorded");
    return std::move(trace.value());
}

// Writes a run as the input of a task, and reads it in the worker.

Bytes encode_persistent_run(const scenarios::Scenario& scenario, const ScenarioTask& task) {
    return serialized(print(scenario), scenario.source.file, scenario.source.may_storm(),
                      task.options.max_events, task.options.until, task.options.known,
                      task.is_recorded);
}

// Reads the values in the order in which encode_persistent_run() writes them, and runs that
// scenario. Only the runs of the campaign itself come without an input, and `search` runs those.
workers::WorkerTask persistent_task(const scenarios::RunOptions& options,
                                    workers::WorkerTask search) {
    return [options, search = std::move(search)](const workers::Assignment& assignment) {
        if (assignment.input.empty()) return search(assignment);
        Reader reader(assignment.input);
        const auto text = read_value<std::string>(reader);
        const auto file = read_value<std::string>(reader);
        Result<scenarios::Scenario> parsed = scenarios::parse(text, file);
        const auto has_storm_limit = read_value<bool>(reader);
        ScenarioTask task{options};
        task.options.max_events = read_value<std::uint64_t>(reader);
        task.options.until = read_value<std::optional<Time>>(reader);
        task.options.known = read_value<std::set<std::string>>(reader);
        task.is_recorded = read_value<bool>(reader);
        if (parsed) {
            parsed->source.has_storm_limit = has_storm_limit;
            const std::vector<scenarios::Scenario> only{*parsed};
            // The pool's "seed" is only an index here. The real seed is in the scenario's text.
            const workers::Assignment own_seed{0, only.front().setup.seed, assignment.should_stop};
            return task_of(only, task)(own_seed);
        }
        // The search for a failure's consequences varies settings without checking that the steps
        // still fit them, so the text may not parse. Nobody could repeat such a run, so it counts
        // as one without findings.
        return to_bytes(ScenarioAnswer());
    };
}

// Repeats a run alone, to see what came before it killed its worker, or whether earlier runs
// changed it.

namespace {

std::pair<std::string, sim::Seq> first_finding_key(const RunResult& result) {
    if (result.findings.empty()) return {};
    return {result.findings.front().id, result.findings.front().event};
}

std::string outcome_of(const RunResult& result) {
    if (result.findings.empty()) return "it passes";
    const Finding& first = result.findings.front();
    return fmt::format("{}: {} at event {}", first.name(), printable(first.sentence), first.event);
}

}  // namespace

// Repeats a run that has killed its worker, and ends it just before the fatal event. `result` has
// only the finding about the death, because the worker took the earlier ones with it. If the
// repetition shows more, it replaces `result`. Returns the faults and features that the run had.
scenarios::Ingredients recover_lost_findings(const scenarios::Scenario& scenario,
                                             scenarios::RunOptions options,
                                             const workers::Assignment& assignment,
                                             RunResult& result) {
    const std::uint64_t steps = result.figures.steps;
    // Another verdict means Ctrl-C or a kill from outside. Before the first step, nothing was lost.
    if (result.verdict != Verdict::safety || steps == 0) return {};
    options.abort = {steps, result.findings.front()};
    const ScenarioTask task{.options = std::move(options), .wants_ingredients = true};
    const workers::Outcome repetition = workers::outcome_alone(
        task_of({scenario}, task), {0, assignment.seed, assignment.should_stop});
    ScenarioAnswer answer = answer_of(repetition);
    RunResult& repeated = answer.result;
    // Without its earlier findings, the run must not be logged, so that --resume repeats it.
    if (was_interrupted(repeated)) {
        result = std::move(repeated);
        return {};
    }
    // A repetition that gets as far as `steps` ends there, with the finding about the death.
    const bool ends_earlier = repeated.figures.steps != steps;
    // A Raft that isn't deterministic may go another way, and then the repetition tells nothing.
    if (repetition.death || (ends_earlier && repeated.findings.empty())) return {};
    const bool shows_more_than_death =
        ends_earlier || !repeated.excused().empty() || repeated.findings.size() > 1;
    if (shows_more_than_death) {
        // Keep the original output, because only the worker that died has printed why.
        repeated.raft = result.raft;
        repeated.standard_error = result.standard_error;
        result = std::move(repeated);
    }
    return answer.ingredients;
}

// Checks that a failure doesn't depend on the seeds that its worker ran before. A Raft with a
// global counter may fail as the fifth run of a process, and pass as the first. The seed alone
// wouldn't reproduce that, so `result` gets a finding that says so.
void confirm_in_new_process(const std::vector<scenarios::Scenario>& scenarios,
                            const ScenarioTask& task, const workers::Assignment& assignment,
                            RunResult& result) {
    if (was_interrupted(result)) return;
    const RunResult alone = run_alone(scenarios, task, assignment).result;
    if (was_interrupted(alone)) return;
    const bool ends_the_same = first_finding_key(alone) == first_finding_key(result);
    if (alone.fingerprint == result.fingerprint && ends_the_same) return;

    result.findings.push_back(scenarios::make_finding(
        Verdict::nondeterministic, "determinism.keeps_state",
        fmt::format("the code under test keeps state from one run to the next\n"
                    "    after other seeds: {}\n    alone: {}",
                    outcome_of(result),
                    ends_the_same ? "the same, after other events" : outcome_of(alone))));
    ignore_known(result, task.options.known);
}

bool depends_on_earlier_runs(const RunResult& result) {
    return !result.findings.empty() && depends_on_earlier_runs(result.findings.front());
}

bool depends_on_earlier_runs(const Finding& finding) {
    return finding.kind.is(scenarios::Variant::keeps_state);
}

}  // namespace whitewater::campaign
