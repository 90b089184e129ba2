// Answers questions about the result of a run.
#include "scenarios/verdict/run_result.hpp"

#include <algorithm>
#include <utility>

namespace whitewater::scenarios {

bool is_inconclusive(const RunResult& result) {
    if (result.findings.empty()) return false;
    const FindingKind kind = result.findings.front().kind;
    return kind.is(Family::ended_by_known) || kind.is(Family::not_applicable);
}

bool was_ended_by_known(const RunResult& result) {
    return !result.findings.empty() && result.findings.front().kind.is(Family::ended_by_known);
}

// An early warning counts only if the line names it.
MustResult judge_must(const Scenario& scenario, const RunResult& result) {
    const MustViolate& must = *scenario.setup.must;
    for (const Finding& finding : result.findings)
        if (finding.kind.is_early_warning() && finding.name() == must.property)
            return MustResult::expected;
    // A broken rule usually leads to a broken property, so rules count only if `must` names a rule.
    const std::optional<raft::Check> wanted = raft::check_named(must.property);
    const auto first = std::ranges::find_if(result.findings, [&](const Finding& finding) {
        const std::optional<raft::Check> check = finding.kind.check;
        return !finding.kind.is_early_warning() &&
               (!wanted || !check || is_property(*check) == is_property(*wanted));
    });
    if (first == result.findings.end()) return MustResult::inconclusive;

    const std::string verdict = name_of(first->verdict);
    // A line that names a check knows any other failure only by its verdict.
    const std::string name = wanted && !first->kind.check ? verdict : first->name();
    const bool is_expected =
        wanted ? name == must.property : first->id == must.property || verdict == must.property;
    if (is_expected) return MustResult::expected;
    const bool is_alternative = std::ranges::contains(must.alternatives, name) ||
                                (!wanted && std::ranges::contains(must.alternatives, verdict));
    return is_alternative ? MustResult::inconclusive : MustResult::unexpected;
}

bool was_interrupted(const RunResult& result) {
    return std::ranges::contains(result.findings, Verdict::interrupted, &Finding::verdict);
}

std::vector<Finding> RunResult::advice() const {
    std::vector<Finding> advice;
    for (const RuledFinding& ruled : set_aside)
        if (ruled.ruling == Ruling::advice) advice.push_back(ruled.finding);
    return advice;
}

std::set<std::string> RunResult::known_words() const {
    std::set<std::string> words;
    for (const RuledFinding& ruled : set_aside) words.insert_range(ruled.names);
    return words;
}

void RunResult::fail_only_by(Finding finding) {
    verdict = finding.verdict;
    findings = {std::move(finding)};
}

DEFINE_SPECIAL_MEMBERS(RunResult);

}  // namespace whitewater::scenarios
