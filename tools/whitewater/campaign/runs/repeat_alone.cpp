// Repeats a run alone, to see what came before it killed its worker, or whether earlier runs
// changed it.
#include <fmt/format.h>

#include <utility>

#include "scenarios/verdict/findings.hpp"
#include "scenarios/verdict/judge.hpp"
#include "sim/base/printable.hpp"
#include "tools/whitewater/campaign/runs/scenario_task.hpp"

namespace whitewater::tools {

using scenarios::Finding;
using scenarios::RunResult;
using scenarios::Verdict;

namespace {

constexpr const char* keeps_state_id = "determinism.keeps_state";

std::pair<std::string, sim::Seq> first_finding_key(const RunResult& result) {
    if (result.findings.empty()) return {};
    return {result.findings.front().id, result.findings.front().event};
}

std::string outcome_of(const RunResult& result) {
    if (result.findings.empty()) return "it passes";
    const Finding& first = result.findings.front();
    return fmt::format("{}: {} at event {}", first.name, printable(first.sentence), first.event);
}

}  // namespace

// Repeats a run that has killed its worker, and ends it just before the fatal event. `result` has
// only the finding about the death, because the worker took the earlier ones with it. If the
// repetition shows more, it replaces `result`. Returns the faults and features that the run had.
scenarios::Ingredients recover_lost_findings(const scenarios::Scenario& scenario,
                                             scenarios::RunOptions options,
                                             const Assignment& assignment, RunResult& result) {
    const std::uint64_t steps = result.figures.steps;
    // Another verdict means Ctrl-C or a kill from outside. Before the first step, nothing was lost.
    if (result.verdict != Verdict::safety || steps == 0) return {};
    options.abort = {steps, result.findings.front()};
    const ScenarioTask task{.options = std::move(options), .wants_ingredients = true};
    const Outcome repetition =
        outcome_alone(task_of({scenario}, task), {0, assignment.seed, assignment.should_stop});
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
        ends_earlier || !repeated.excused.empty() || repeated.findings.size() > 1;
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
                            const ScenarioTask& task, const Assignment& assignment,
                            RunResult& result) {
    if (was_interrupted(result)) return;
    const RunResult alone = run_alone(scenarios, task, assignment).result;
    if (was_interrupted(alone)) return;
    const bool ends_the_same = first_finding_key(alone) == first_finding_key(result);
    if (alone.fingerprint == result.fingerprint && ends_the_same) return;

    result.findings.push_back(scenarios::make_finding(
        Verdict::nondeterministic, keeps_state_id,
        fmt::format("the code under test keeps state from one run to the next\n"
                    "    after other seeds: {}\n    alone: {}",
                    outcome_of(result),
                    ends_the_same ? "the same, after other events" : outcome_of(alone))));
    judge_for(task.options).conclude(result);
}

bool depends_on_earlier_runs(const RunResult& result) {
    return !result.findings.empty() && depends_on_earlier_runs(result.findings.front());
}

bool depends_on_earlier_runs(const Finding& finding) {
    return finding.id == keeps_state_id;
}

}  // namespace whitewater::tools
