// Adds runs to their groups, and turns failures that don't count into exemptions.
#include "scenarios/runner/tally.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "sim/base/printable.hpp"

namespace whitewater::scenarios {

namespace {

// Returns true if the run is now the first of the group.
template <class Example>
bool join(Group<Example>& group, const Example& example, RunId run) {
    if (group.runs++ > 0 && group.first <= run) return false;
    group = {example, run, group.runs};
    return true;
}

void excuse(RunResult& result, const char* id) {
    const Finding& first = result.findings.front();
    result.exemptions.push_back({id, first.id, first.sentence});
    result.findings.clear();
    result.verdict = Verdict::passed;
}

}  // namespace

bool Tally::add(const RunResult& result, std::size_t scenario) {
    const RunId run{result.seed, scenario};
    if (runs++ == 0) warnings = result.warnings;
    std::erase_if(warnings, [&result](const std::string& warning) {
        return std::count(result.warnings.begin(), result.warnings.end(), warning) == 0;
    });
    std::set<std::string> counted;
    for (const Exemption& each : result.exemptions)
        if (counted.insert(each.id).second) join(exemptions[each.id], each, run);
    if (result.verdict == Verdict::passed) return false;
    const Finding& finding = result.findings.front();
    if (failed++ == 0 || outranks(finding, worst.example)) worst = {};
    if (worst.runs == 0 || !outranks(worst.example, finding)) join(worst, finding, run);
    return join(failures[finding.id], finding, run);
}

std::string exemption_counts(const Tally& tally, const std::function<std::string(RunId)>& name_of) {
    std::string text;
    for (const auto& [id, group] : tally.exemptions)
        text += printable(fmt::format("exempt in {} of {} runs: {}, first with {}: {}, because {}",
                                      group.runs, tally.runs, id, name_of(group.first),
                                      group.example.what, group.example.reason)) +
                "\n";
    return text;
}

void excuse_expected(const Scenario& scenario, RunResult& result) {
    if (!scenario.setup.must || result.verdict == Verdict::passed) return;
    const MustResult shown = judge_must(scenario, result);
    if (shown == MustResult::unexpected) return;
    excuse(result, shown == MustResult::expected ? expected_violation : "must.inconclusive");
}

void excuse_vacuous(RunResult& result) {
    if (result.verdict == Verdict::vacuous) excuse(result, vacuous_run);
}

}  // namespace whitewater::scenarios
