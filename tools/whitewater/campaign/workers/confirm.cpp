// Compares a run in the middle of a batch with the same run alone.
#include <fmt/format.h>

#include "scenarios/runner/findings.hpp"
#include "sim/base/printable.hpp"
#include "tools/whitewater/campaign/workers/scenario_task.hpp"

namespace whitewater::tools {

using scenarios::Finding;
using scenarios::RunResult;
using scenarios::Verdict;

namespace {

constexpr const char* keeps_state = "determinism.keeps_state";

std::pair<std::string, sim::Seq> ending_of(const RunResult& result) {
    if (result.findings.empty()) return {};
    return {result.findings.front().id, result.findings.front().event};
}

std::string outcome_of(const RunResult& result) {
    if (result.findings.empty()) return "it passes";
    const Finding& first = result.findings.front();
    return fmt::format("{}: {} at event {}", first.name, printable(first.sentence), first.event);
}

}  // namespace

void confirm(const std::vector<scenarios::Scenario>& scenarios, const ScenarioTask& task,
             const Assignment& assignment, RunResult& result) {
    if (was_interrupted(result)) return;
    RunResult alone = run_alone(scenarios, task, assignment).result;
    ignore_known(alone, task.options.known);
    if (was_interrupted(alone)) return;
    const bool ends_the_same = ending_of(alone) == ending_of(result);
    if (alone.fingerprint == result.fingerprint && ends_the_same) return;

    result.findings.push_back(scenarios::make_finding(
        Verdict::nondeterministic, keeps_state,
        fmt::format("the code under test keeps state from one run to the next\n"
                    "    after other seeds: {}\n    alone: {}",
                    outcome_of(result),
                    ends_the_same ? "the same, after other events" : outcome_of(alone))));
    rank(result.findings);
    result.verdict = result.findings.front().verdict;
    ignore_known(result, task.options.known);
}

bool depends_on_earlier_runs(const RunResult& result) {
    return !result.findings.empty() && result.findings.front().id == keeps_state;
}

}  // namespace whitewater::tools
