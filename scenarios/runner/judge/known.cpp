// Decides which findings are known, which follow from those, and whether one has ended the run.
#include "scenarios/runner/judge/known.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "raft/safety/known/follows.hpp"
#include "raft/safety/old_signatures.hpp"
#include "scenarios/runner/checks/liveness_phase.hpp"
#include "scenarios/runner/findings.hpp"

namespace whitewater::scenarios {

namespace {

// Returns false if a run goes on after the finding, or was over before it. A failed recovery
// ends it, because the final comparisons need a cluster that has recovered.
bool ends_the_run(const Finding& finding) {
    constexpr std::array<std::string_view, 5> judged_at_the_end = {
        "vacuity_check", "unobserved_violation", "determinism", "budget", "unused_feature"};
    const std::string_view check = raft::check_in(finding.id);
    return !raft::check_named(check) &&
           std::count(judged_at_the_end.begin(), judged_at_the_end.end(), check) == 0;
}

bool is_known(std::string_view id, std::string_view signature, const std::set<std::string>& known) {
    return !raft::excuses_for(id, signature, known).empty();
}

// A step may expect an answer that a known bug gets wrong.
std::string wrong_answer_before(const Finding& step, const RunResult& result) {
    for (const ExcusedFinding& each : result.excused) {
        const bool is_about_answers = each.finding.verdict == Verdict::not_linearizable ||
                                      each.finding.name == name_of(raft::Check::exactly_once);
        if (is_about_answers && each.finding.event <= step.event) return each.word;
    }
    return {};
}

// The checkers have already looked for the causes of their own violations.
std::string known_cause_of(const Finding& finding, const RunResult& result,
                           const raft::Findings& violations, const SymptomCause& cause_of) {
    const Verdict verdict = finding.verdict;
    if (verdict == Verdict::not_linearizable || finding.name == "unobserved_violation") {
        sim::Seq last = finding.event;
        for (const sim::Seq answer : finding.events) last = std::max(last, answer);
        return cause_of_wrong_answer(last, finding.servers, violations.excused());
    }
    if (raft::check_named(finding.name)) return {};
    // The liveness phase follows a failed step only if that was a timeout.
    if (verdict == Verdict::liveness || verdict == Verdict::expectation)
        for (const ExcusedFinding& each : result.excused)
            if (each.finding.name == "recovery") return each.word;
    if (verdict == Verdict::expectation) {
        const std::string word = wrong_answer_before(finding, result);
        return word.empty() ? cause_of(raft::Symptom::unexpected_state) : word;
    }
    const bool is_stop = verdict == Verdict::safety || verdict == Verdict::liveness ||
                         verdict == Verdict::vacuous || verdict == Verdict::undecided;
    return is_stop ? cause_of(raft::Symptom::stop) : "";
}

void excuse_named(RunResult& result, const std::set<std::string>& known,
                  std::vector<Finding>& findings) {
    std::erase_if(findings, [&](const Finding& finding) {
        std::set<std::string> words = raft::excuses_for(finding.id, finding.signature, known);
        if (known.contains(finding.name)) words.insert(finding.name);
        if (!finding.old_id.empty() && known.contains(finding.old_id)) words.insert(finding.old_id);
        if (words.empty() || finding.id == ended_by_known) return false;
        result.excused.push_back({finding, *words.begin()});
        result.known.merge(words);
        return true;
    });
}

// Lists the exemptions, and names the verdict again.
void conclude(RunResult& result) {
    if (result.excused.empty()) return;
    exempt_known(result.known, result.exemptions);
    for (const ExcusedFinding& each : result.excused) {
        if (each.is_consequence) exempt_consequence(each.finding.id, each.word, result.exemptions);
        if (!result.findings.empty() || !ends_the_run(each.finding)) continue;
        exempt_rest_of_run(each.word, result.exemptions);
        Finding& end = result.findings.emplace_back(
            make_finding(Verdict::vacuous, ended_by_known,
                         fmt::format("the known finding {} ended the run: {}", each.word,
                                     each.finding.sentence)));
        end.at = each.finding.at;
        end.event = each.finding.event;
    }
    if (result.verdict != Verdict::interrupted)
        result.verdict =
            result.findings.empty() ? Verdict::passed : result.findings.front().verdict;
}

}  // namespace

// After a broken property, advice would only repeat it.
void add_violations(const raft::Findings& violations, RunResult& result) {
    for (Finding& each : findings_of(violations)) result.findings.push_back(std::move(each));
    const raft::Violation* harm = violations.first_property();
    for (const raft::Violation& each : violations.advice())
        if (harm == nullptr || each.event < harm->event) result.advice.push_back(finding_of(each));
    for (const raft::ExcusedViolation& each : violations.excused())
        result.excused.push_back({finding_of(each.violation), each.word, each.is_consequence});
    result.known = violations.ignored();
}

bool may_be_known_stall(const Finding& timeout, const std::set<std::string>& known,
                        const raft::SafetyChecker& safety) {
    const raft::Symptom symptom = timeout.verdict == Verdict::expectation
                                      ? raft::Symptom::unexpected_state
                                      : raft::Symptom::stop;
    if (is_known(timeout.id, timeout.signature, known) || !safety.known_cause_of(symptom).empty())
        return false;
    return std::any_of(recovery_ids.begin(), recovery_ids.end(), [&](std::string_view id) {
        return is_known(id, raft::old_signature(id), known);
    });
}

void keep_only_known_stall(RunResult& result, const std::set<std::string>& known) {
    const Finding& last = result.findings.back();
    if (last.name == "recovery" && !is_known(last.id, last.signature, known))
        result.findings.pop_back();
}

void ignore_known(RunResult& result, const std::set<std::string>& known) {
    excuse_named(result, known, result.findings);
    excuse_named(result, known, result.advice);
    conclude(result);
}

void ignore_known_and_consequences(RunResult& result, const std::set<std::string>& known,
                                   const raft::Findings& violations, const SymptomCause& cause_of) {
    excuse_named(result, known, result.findings);
    std::erase_if(result.findings, [&](const Finding& finding) {
        const std::string word = known_cause_of(finding, result, violations, cause_of);
        if (!word.empty()) result.excused.push_back({finding, word, true});
        return !word.empty();
    });
    ignore_known(result, known);
}

bool was_ended_by_known(const RunResult& result) {
    return !result.findings.empty() && result.findings.front().id == ended_by_known;
}

}  // namespace whitewater::scenarios
