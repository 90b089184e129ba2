// Repeats a run alone, to see what came before it killed its worker, or whether earlier runs
// changed it.
#include <fmt/format.h>

#include <utility>

#include "scenarios/runner/findings.hpp"
#include "scenarios/runner/judge/judge.hpp"
#include "sim/base/printable.hpp"
#include "tools/whitewater/campaign/workers/scenario_task.hpp"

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

scenarios::Ingredients recover_lost_findings(const scenarios::Scenario& scenario,
                                             scenarios::RunOptions options,
                                             const Assignment& assignment, RunResult& result) {
    const std::uint64_t steps = result.figures.steps;
    if (result.verdict != Verdict::safety || steps == 0) return {};
    options.abort = {steps, result.findings.front()};
    const ScenarioTask task{.options = std::move(options), .wants_ingredients = true};
    const Outcome again =
        outcome_alone(task_of({scenario}, task), {0, assignment.seed, assignment.should_stop});
    ScenarioAnswer answer = answer_of(again);
    RunResult& whole = answer.result;
    const bool ends_earlier = whole.figures.steps != steps;
    if (again.death || (ends_earlier && whole.findings.empty())) return {};  // not deterministic
    if (ends_earlier || !whole.excused.empty() || whole.findings.size() > 1) {
        whole.raft = result.raft;
        whole.standard_error = result.standard_error;
        result = std::move(whole);
    }
    return answer.ingredients;
}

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
