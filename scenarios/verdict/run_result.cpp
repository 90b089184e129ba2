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
    // Judges a run whose first violation is another one than the expected.
    const auto judge_other = [&allowed = must.alternatives](std::string_view name) {
        const bool is_allowed = std::ranges::contains(allowed, name);
        return is_allowed ? MustResult::inconclusive : MustResult::unexpected;
    };
    std::vector<Finding> findings;
    for (const Finding& finding : result.findings) {
        if (!finding.kind.is_early_warning())
            findings.push_back(finding);
        else if (finding.name() == must.property)
            return MustResult::expected;
    }
    // The line names a verdict or an ID, which only the first finding can meet. An alternative may
    // be the name of that finding, or its verdict.
    if (!raft::check_named(must.property)) {
        if (findings.empty()) return MustResult::inconclusive;
        const Finding& first = findings.front();
        if (first.id == must.property || name_of(first.verdict) == must.property)
            return MustResult::expected;
        if (judge_other(first.name()) == MustResult::inconclusive) return MustResult::inconclusive;
        return judge_other(name_of(first.verdict));
    }
    const bool wants_property = is_property(*raft::check_named(must.property));
    // A broken rule usually leads to a broken property, so rules count only if `must` names a rule.
    for (const Finding& finding : findings) {
        const std::optional<raft::Check> check = finding.kind.check;
        if (!check.has_value()) return judge_other(name_of(finding.verdict));
        if (is_property(*check) != wants_property) continue;
        if (finding.name() == must.property) return MustResult::expected;
        return judge_other(finding.name());
    }
    return MustResult::inconclusive;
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
