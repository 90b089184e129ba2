// Compares a run with the `must violate` line of its scenario.
#include <algorithm>

#include "scenarios/verdict/judge.hpp"
#include "scenarios/verdict/run_result.hpp"

namespace whitewater::scenarios {

// Compares a run with the `must violate` line of its scenario, which names a check, a verdict, or
// an ID. Returns `expected` if that was violated first. Returns `inconclusive` if nothing was
// violated, or an allowed alternative came first, and otherwise `unexpected`. An early warning
// counts only if the line names it.
// REQUIRES: the scenario has such a line.
MustResult judge_must(const Scenario& scenario, const RunResult& result) {
    const MustViolate& must = *scenario.setup.must;
    // Judges a run whose first violation is another one than the expected.
    const auto judge_other = [&allowed = must.alternatives](std::string_view name) {
        const bool is_allowed = std::count(allowed.begin(), allowed.end(), name) > 0;
        return is_allowed ? MustResult::inconclusive : MustResult::unexpected;
    };
    std::vector<Finding> findings;
    for (const Finding& finding : result.findings) {
        if (!raft::is_early_warning(finding.name))
            findings.push_back(finding);
        else if (finding.name == must.property)
            return MustResult::expected;
    }
    // The line names a verdict or an ID, which only the first finding can meet. An alternative may
    // be the name of that finding, or its verdict.
    if (!raft::check_named(must.property)) {
        if (findings.empty()) return MustResult::inconclusive;
        const Finding& first = findings.front();
        if (first.id == must.property || name_of(first.verdict) == must.property)
            return MustResult::expected;
        if (judge_other(first.name) == MustResult::inconclusive) return MustResult::inconclusive;
        return judge_other(name_of(first.verdict));
    }
    const bool wants_property = is_property(*raft::check_named(must.property));
    // A broken rule usually leads to a broken property, so rules count only if `must` names a rule.
    for (const Finding& finding : findings) {
        const std::optional<raft::Check> check = raft::check_named(finding.name);
        if (!check.has_value()) return judge_other(name_of(finding.verdict));
        if (is_property(*check) != wants_property) continue;
        if (finding.name == must.property) return MustResult::expected;
        return judge_other(finding.name);
    }
    return MustResult::inconclusive;
}

}  // namespace whitewater::scenarios
