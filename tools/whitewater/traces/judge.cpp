// Runs the checkers on a trace and collects their findings.
#include "tools/whitewater/traces/judge.hpp"

#include <fmt/format.h>

#include "kv/linearizability/checker.hpp"
#include "kv/observe/offline.hpp"
#include "kv/trace_schema.hpp"
#include "sim/base/check.hpp"

namespace whitewater::tools {

using scenarios::Finding;
using scenarios::Verdict;

namespace {

Finding finding(Verdict verdict, std::string name, std::string sentence) {
    Finding result;
    result.verdict = verdict;
    result.name = std::move(name);
    result.sentence = std::move(sentence);
    return result;
}

Finding finding(const raft::Violation& violation) {
    Finding result = finding(Verdict::safety, violation.property, violation.sentence);
    result.at = violation.at;
    result.event = violation.event;
    return result;
}

// Gives the finding the time and event of the wrong answer, not of the end of the run.
Finding finding(const linearizability::Violation& violation, const sim::Trace& trace) {
    Finding result = finding(Verdict::not_linearizable, "linearizability", violation.sentence);
    for (const sim::Record& event : trace.records) {
        const bool is_it = event.kind == static_cast<sim::Kind>(kv::TraceKind::result) &&
                           event.op == violation.core.front();
        if (!is_it) continue;
        result.at = event.time;
        result.event = event.seq;
        break;
    }
    return result;
}

std::vector<Finding> findings_of(const raft::Findings& found,
                                 const linearizability::Verdict& verdict, const sim::Trace& trace) {
    std::vector<Finding> findings;
    const raft::Violation* first = found.verdict();
    if (first != nullptr) findings.push_back(finding(*first));
    for (const raft::Violation& violation : found.all())
        if (&violation != first) findings.push_back(finding(violation));
    if (verdict.violation) findings.push_back(finding(*verdict.violation, trace));
    if (verdict.judgement == linearizability::Judgement::undecided)
        findings.push_back(finding(Verdict::undecided, "linearizability", "undecided"));
    rank(findings);
    return findings;
}

}  // namespace

Result<Judgement> judge(const sim::Trace& trace, const std::string& file, ExplainMode explain) {
    try {
        const kv::OfflineJudgement offline = kv::judge_offline(trace);
        const linearizability::Verdict verdict = linearizability::check(offline.history);
        Judgement judgement;
        judgement.findings = findings_of(offline.findings, verdict, trace);
        judgement.skipped = offline.findings.skipped();
        judgement.known = offline.findings.ignored();
        judgement.observations = offline.observations;
        judgement.operations = offline.history.size();
        if (explain == ExplainMode::with_explanation)
            judgement.explanation = kv::explain(trace, {offline.findings, verdict});
        return judgement;
    } catch (const CheckFailure& contradiction) {
        return Diagnostic{{file, 0, 0, 1},
                          fmt::format("the trace contradicts itself: {}", contradiction.what()),
                          ""};
    }
}

// Parses a verdict such as "expectation: expect: the sentence".
std::optional<Finding> finding_of_header(const sim::Trace& trace) {
    const std::string& text = trace.verdict;
    const std::size_t name = text.find(": ");
    const std::size_t sentence = name == std::string::npos ? name : text.find(": ", name + 2);
    if (sentence == std::string::npos) return std::nullopt;
    const std::optional<Verdict> verdict = scenarios::verdict_named(text.substr(0, name));
    if (!verdict || *verdict == Verdict::passed) return std::nullopt;
    Finding result =
        finding(*verdict, text.substr(name + 2, sentence - name - 2), text.substr(sentence + 2));
    result.event = trace.records.size();
    if (!trace.records.empty()) result.at = trace.records.back().time;
    return result;
}

}  // namespace whitewater::tools
