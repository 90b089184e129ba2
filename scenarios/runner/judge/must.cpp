// Compares a run with the `must violate` line of its scenario.
#include <algorithm>

#include "scenarios/runner/judge/judge.hpp"
#include "scenarios/runner/run.hpp"

namespace whitewater::scenarios {

MustResult judge_must(const Scenario& scenario, const RunResult& result) {
    const MustViolate& must = *scenario.setup.must;
    const auto may_be_first = [&must](std::string_view name) {
        return std::find(must.alternatives.begin(), must.alternatives.end(), name) !=
               must.alternatives.end();
    };
    std::vector<Finding> findings;
    for (const Finding& each : result.findings) {
        if (!raft::is_early_warning(each.name))
            findings.push_back(each);
        else if (each.name == must.property)
            return MustResult::expected;
    }
    if (!raft::check_named(must.property)) {
        if (findings.empty()) return MustResult::inconclusive;
        const Finding& first = findings.front();
        if (first.id == must.property || name_of(first.verdict) == must.property)
            return MustResult::expected;
        return may_be_first(first.name) || may_be_first(name_of(first.verdict))
                   ? MustResult::inconclusive
                   : MustResult::unexpected;
    }
    const bool wants_property = is_property(*raft::check_named(must.property));
    // A broken rule usually leads to a broken property, so rules count only if `must` names a rule.
    for (const Finding& finding : findings) {
        const std::optional<raft::Check> check = raft::check_named(finding.name);
        if (!check.has_value())
            return may_be_first(name_of(finding.verdict)) ? MustResult::inconclusive
                                                          : MustResult::unexpected;
        if (is_property(*check) != wants_property) continue;
        if (finding.name == must.property) return MustResult::expected;
        return may_be_first(finding.name) ? MustResult::inconclusive : MustResult::unexpected;
    }
    return MustResult::inconclusive;
}

}  // namespace whitewater::scenarios
