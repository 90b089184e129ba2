// Leaves out the unsafe reads, unless the failure is about an answer.
#include "kv/explanation/claims/related_violations.hpp"

#include <algorithm>

namespace whitewater::kv {

namespace {

bool is_about_reads(std::string_view check_name) {
    return check_name == name_of(raft::Check::read_covers_writes) ||
           check_name == name_of(raft::Check::read_is_confirmed);
}

bool may_be_wrong_answer(const sim::TraceFinding& finding) {
    return finding.name == name_of(raft::Check::linearizability) ||
           finding.verdict == "expectation";
}

}  // namespace

raft::Findings related_violations(const raft::Findings& violations, const sim::Trace& trace) {
    const std::vector<sim::TraceFinding>& reported = trace.findings;
    if (reported.empty() || is_about_reads(reported.front().name)) return violations;
    if (std::any_of(reported.begin(), reported.end(), may_be_wrong_answer)) return violations;
    raft::Findings related;
    for (const raft::Violation& violation : violations.all()) {
        const std::optional<raft::Check> check = raft::check_named(violation.property);
        if (check && !is_about_reads(violation.property)) related.add(*check, violation);
    }
    return related;
}

}  // namespace whitewater::kv
