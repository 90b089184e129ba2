// Runs the checkers on a trace and collects their findings.
#include "scenarios/report/result/trace_judgement.hpp"

#include <fmt/format.h>

#include "kv/cluster/observers/forced_history.hpp"
#include "kv/cluster/observers/membership.hpp"
#include "kv/cluster/observers/offline.hpp"
#include "kv/cluster/observers/trace_words.hpp"
#include "kv/linearizability/checker.hpp"
#include "kv/store/trace_schema.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "scenarios/verdict/judge.hpp"
#include "scenarios/verdict/substance.hpp"
#include "sim/base/check.hpp"

namespace whitewater::scenarios {

namespace {

sim::Record answer_to(OperationId op, const sim::Trace& trace) {
    for (const sim::Record& event : trace.records) {
        if (!has_kind(event, kv::TraceKind::result) || event.op != op) continue;
        if (static_cast<kv::ResultWord>(event.label) < kv::ResultWord::refused) return event;
    }
    return {};
}

// Returns the result of a run from its trace alone. Without a scenario, there are no failed steps
// or stalls, so only violations and wrong answers can be findings.
RunResult result_of(const kv::OfflineJudgement& offline, const linearizability::Verdict& verdict,
                    const sim::Trace& trace) {
    Reports reports{&offline.findings};
    if (verdict.violation)
        reports.emplace_back(finding_of(*verdict.violation,
                                        [&trace](OperationId op) { return answer_to(op, trace); }));
    if (verdict.judgement == linearizability::Judgement::undecided)
        reports.emplace_back(
            make_finding(Verdict::undecided, "linearizability.undecided", "undecided"));
    reports.append_range(exemptions_for(offline.findings.skipped()));
    const Judge judge{{trace.known.begin(), trace.known.end()}};
    RunResult result = judge.rule(reports, {.known_violations = offline.findings.excused()});
    result.figures.checked = offline.checked;
    result.figures.omitted = omitted_fields(offline.findings);
    return result;
}

}  // namespace

// Runs the safety checkers and the check of linearizability on a recorded trace, and may explain
// what they find. Returns an error for `file` if the trace contradicts itself, as a damaged one
// may.
Result<Judgement> judge(const sim::Trace& trace, const std::string& file, ExplainMode explain) {
    try {
        const kv::OfflineJudgement offline = kv::judge_offline(trace);
        const linearizability::Verdict verdict = kv::check_clusters(
            {offline.history, offline.beginnings, kv::traits_in(trace).has_own_state});
        Judgement judgement;
        judgement.result = result_of(offline, verdict, trace);
        judgement.observations = offline.observations;
        judgement.operations = offline.history.size();
        if (explain == ExplainMode::with_explanation)
            judgement.explanation = explain::explain(trace, {offline.findings, verdict});
        return judgement;
    } catch (const CheckFailure& contradiction) {
        // The checkers CHECK what the simulator guarantees. A file needn't keep to that, so the
        // failure is bad input, and no bug of ours.
        return about(file, fmt::format("the trace contradicts itself: {}", contradiction.what()));
    }
}

std::vector<Finding> findings_to_show(const Judgement& judgement, const sim::Trace& trace) {
    const std::vector<Finding> recorded = findings_of(trace);
    std::vector<Finding> findings = judgement.result.findings;
    // No checker can find a panic or a stall, but that is what the explanation describes, even if
    // an invariant was violated before.
    if (!recorded.empty() && (findings.empty() || !recorded.front().kind.check))
        findings.insert(findings.begin(), recorded.front());
    return findings;
}

}  // namespace whitewater::scenarios
