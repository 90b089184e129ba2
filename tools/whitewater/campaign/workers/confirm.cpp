// Compares a run in the middle of a batch with the same run alone.
#include "tools/whitewater/campaign/workers/confirm.hpp"

#include <fmt/format.h>

#include "sim/base/printable.hpp"

namespace whitewater::tools {

using scenarios::Finding;
using scenarios::RunResult;
using scenarios::Verdict;

namespace {

constexpr const char* keeps_state = "determinism: keeps state from one run to the next";

std::string outcome_of(const RunResult& result) {
    if (result.findings.empty()) return "it passes";
    const Finding& first = result.findings.front();
    return fmt::format("{}: {} at event {}", first.name, printable(first.sentence), first.event);
}

}  // namespace

void confirm(const std::vector<scenarios::Scenario>& scenarios, const ScenarioTask& task,
             const Assignment& assignment, RunResult& result) {
    if (was_interrupted(result)) return;
    const RunResult alone = run_alone(scenarios, task, assignment).result;
    if (was_interrupted(alone)) return;
    const std::string together = outcome_of(result);
    const std::string by_itself = outcome_of(alone);
    if (alone.fingerprint == result.fingerprint && by_itself == together) return;

    Finding finding;
    finding.verdict = Verdict::nondeterministic;
    finding.name = "determinism";
    finding.signature = keeps_state;
    finding.sentence = fmt::format(
        "the code under test keeps state from one run to the next\n"
        "    after other seeds: {}\n    alone: {}",
        together, by_itself == together ? "the same, after other events" : by_itself);
    result.findings.push_back(finding);
    rank(result.findings);
    result.verdict = result.findings.front().verdict;
}

bool depends_on_earlier_runs(const RunResult& result) {
    return !result.findings.empty() && result.findings.front().signature == keeps_state;
}

}  // namespace whitewater::tools
