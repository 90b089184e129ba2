// Decides which findings fail a run, by the table in raft/invariants/judge and the list of known
// findings.
#include "scenarios/verdict/judge.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "raft/invariants/safety/known.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "scenarios/verdict/run_result.hpp"

namespace whitewater::scenarios {

namespace {

// Returns false if a run goes on after the finding, or was over before it. A failed recovery
// ends it, because the final comparisons need a cluster that has recovered.
bool ends_the_run(const Finding& finding) {
    return !finding.kind.has(Trait::judged_at_end) &&
           !finding.facts.has(raft::FindingFact::quality);
}

std::set<std::string> known_entries_for(const Finding& finding,
                                        const std::set<std::string>& known) {
    std::set<std::string> words = raft::excuses_for(finding.id, finding.aliases.signature, known);
    for (const std::string& word : known)
        if (word == finding.name() || std::ranges::contains(finding.aliases.former_ids, word))
            words.insert(word);
    return words;
}

// Returns the --known entry that covers a wrong answer before the failed step, or "". The step may
// have expected the answer that the known bug got wrong.
std::string wrong_answer_before(const Finding& step, const RunResult& result) {
    for (const RuledFinding& excused : result.excused()) {
        const bool is_about_answers = excused.finding.verdict == Verdict::not_linearizable ||
                                      excused.finding.kind.is(raft::Check::exactly_once);
        if (is_about_answers && excused.finding.event <= step.event) return excused.word;
    }
    return {};
}

// n2 restarts without entry 7, which its store had promised. If n2 had acknowledged that entry, a
// checker objects at the same moment. That is one bug, and the store's finding names it.
bool duplicates_store_finding(const Finding& violation, const Finding& store_finding) {
    return store_finding.kind.is(Family::storage) && violation.at == store_finding.at &&
           violation.servers == store_finding.servers && violation.kind.check;
}

// Returns the --known entry for the bug from which the finding follows, or "". It skips safety
// violations, whose causes the checkers have already looked for.
std::string known_cause_of(const Finding& finding, const RunResult& result,
                           const RunContext& context) {
    const Verdict verdict = finding.verdict;
    if (verdict == Verdict::not_linearizable || finding.kind.is(Family::unobserved_violation)) {
        // Any known violation up to the last of the conflicting answers may have caused them.
        sim::Seq last = finding.event;
        for (const sim::Seq answer : finding.events) last = std::max(last, answer);
        return cause_of_wrong_answer(last, finding.servers, context.known_violations);
    }
    for (const RuledFinding& excused : result.excused())
        if (duplicates_store_finding(finding, excused.finding)) return excused.word;
    if (finding.kind.check) return {};
    // If the recovery failed in a known way, a timeout of an earlier step was the same stall. The
    // liveness phase runs after a failed step only if that step timed out.
    if (verdict == Verdict::liveness || verdict == Verdict::expectation)
        for (const RuledFinding& excused : result.excused())
            if (excused.finding.kind.is(Family::recovery)) return excused.word;
    if (verdict == Verdict::expectation) {
        const std::string word = wrong_answer_before(finding, result);
        return word.empty() ? context.known_cause_of(raft::Symptom::unexpected_state) : word;
    }
    const bool is_stop = verdict == Verdict::safety || verdict == Verdict::liveness ||
                         verdict == Verdict::vacuous || verdict == Verdict::undecided;
    return is_stop ? context.known_cause_of(raft::Symptom::stop) : "";
}

// Sets aside the failures that a word of `known` names.
void excuse_named(RunResult& result, const std::set<std::string>& known) {
    std::erase_if(result.findings, [&](const Finding& finding) {
        const std::set<std::string> names = known_entries_for(finding, known);
        if (names.empty() || finding.kind.is(Family::ended_by_known)) return false;
        result.set_aside.push_back({finding, Ruling::known, *names.begin(), names});
        return true;
    });
}

// Lists the advice that a word of `known` names as known instead, after the other known findings.
void excuse_advice(RunResult& result, const std::set<std::string>& known) {
    std::vector<RuledFinding> named;
    std::erase_if(result.set_aside, [&](const RuledFinding& ruled) {
        if (ruled.is_excused()) return false;
        const std::set<std::string> names = known_entries_for(ruled.finding, known);
        if (!names.empty()) named.push_back({ruled.finding, Ruling::known, *names.begin(), names});
        return !names.empty();
    });
    result.set_aside.append_range(named);
}

// Sets aside the failures that follow from a known finding.
void excuse_consequences(RunResult& result, const RunContext& context) {
    std::erase_if(result.findings, [&](const Finding& finding) {
        const std::string word = known_cause_of(finding, result, context);
        if (!word.empty()) result.set_aside.push_back({finding, Ruling::consequence, word});
        return !word.empty();
    });
}

// Notes in the result which known findings were ignored, and whether one has ended the run.
void list_known(RunResult& result) {
    const auto exempt_once = [&list = result.exemptions](const Exemption& exemption) {
        if (!std::ranges::contains(list, exemption)) list.push_back(exemption);
    };
    for (const std::string& word : result.known_words())
        exempt_once({id_of(ExemptionKind::known, word), "the finding " + word,
                     std::string(row_for(word, raft::FindingFact::known)->reason)});
    for (const auto& [finding, ruling, word, names] : result.excused()) {
        const std::string under = id_of(ExemptionKind::known, word);
        if (ruling == Ruling::consequence) {
            const raft::JudgeRow& row = *row_for(finding.id, raft::FindingFact::follows_from_known);
            exempt_once({.id = std::string(row.exemption) + finding.id,
                         .what = finding.id,
                         .reason = fmt::format(fmt::runtime(row.reason), word),
                         .under = under});
        }
        // A run that a known failure has cut short must not count as passed. It gets one finding
        // that says so, unless it has failed anyway.
        if (!result.findings.empty() || !ends_the_run(finding)) continue;
        exempt_once({.id = id_of(ExemptionKind::rest_of_run),
                     .what = "the rest of the run",
                     .reason = "the known failure " + word + " ended it",
                     .under = under});
        Finding& end = result.findings.emplace_back(make_finding(
            Verdict::vacuous, ended_by_known,
            fmt::format("the known failure {} ended the run: {}", word, finding.sentence)));
        end.at = finding.at;
        end.event = finding.event;
    }
}

// Sorts the findings, the worst first. If a client saw a stale read, the check that warned of it
// earlier gets the verdict "not linearizable", too. A store's finding goes before a violation that
// only duplicates it, because it names the cause.
void put_in_order(std::vector<Finding>& findings) {
    std::ranges::stable_sort(findings, {},
                             [](const Finding& finding) { return finding.kind.precedence(); });
    // The sort has put the early warnings last, so all findings from here on are such warnings.
    const auto first_warning = std::ranges::find_if(
        findings, [](const Finding& finding) { return finding.kind.is_early_warning(); });
    const bool has_wrong_answer = std::any_of(
        findings.begin(), first_warning,
        [](const Finding& finding) { return finding.verdict == Verdict::not_linearizable; });
    if (has_wrong_answer)
        for (auto warning = first_warning; warning != findings.end(); ++warning)
            warning->verdict = Verdict::not_linearizable;
    rank(findings);
    // front() is safe, because the predicate never runs for an empty list.
    const auto cause = std::ranges::find_if(findings, [&](const Finding& finding) {
        return duplicates_store_finding(findings.front(), finding);
    });
    if (cause != findings.end()) std::rotate(findings.begin(), cause, cause + 1);
}

Exemption exemption_for(const Finding& finding, const raft::JudgeRow& row) {
    const bool has_failed = finding.verdict != Verdict::vacuous;
    const std::string id(has_failed ? row.exemption : "step.no_effect");
    const int line = finding.where.line;
    const std::string what = has_failed ? fmt::format("the failure of line {}", line)
                                        : fmt::format("that line {} had no effect", line);
    const std::string of_server =
        finding.servers.empty() ? "" : " of " + name_of(finding.servers.front());
    return {id, line == 0 ? finding.id + of_server : what, std::string(row.reason)};
}

// Turns the failure of a step into the finding that the step isn't applicable to this Raft.
Finding as_inapplicable(Finding finding, std::string_view reason) {
    if (finding.is_of_step())
        finding.sentence = fmt::format("line {}: {}", finding.where.line, finding.sentence);
    finding.sentence = fmt::format("not applicable, because {}: {}", reason, finding.sentence);
    finding.verdict = Verdict::vacuous;
    finding.id = inapplicable_step;
    finding.kind = finding_kind(finding.id);
    finding.aliases = {.signature = finding.id};
    return finding;
}

// Enters each report into a result, in the place that the judge's table gives it.
struct ApplyTable {
    const Judge& judge;
    RunResult& result;

    void operator()(const Exemption& exemption) const { result.exemptions.push_back(exemption); }
    void operator()(const RunWarning& warning) const { result.warnings.push_back(warning); }

    // Advice after the first broken property is dropped, because it would only describe the same
    // damage.
    void operator()(const raft::Findings* violations) const {
        result.findings.append_range(findings_of(*violations));
        const raft::Violation* harm = violations->first_property();
        for (const raft::Violation& advice : violations->advice())
            if (harm == nullptr || advice.event < harm->event)
                result.set_aside.push_back({finding_of(advice), Ruling::advice});
        for (const raft::ExcusedViolation& excused : violations->excused())
            result.set_aside.push_back(
                {finding_of(excused.violation),
                 excused.is_consequence ? Ruling::consequence : Ruling::known, excused.word,
                 excused.names});
    }

    // Without a row for its ID and facts, the finding fails the run. A row can drop it, or turn it
    // into a warning, an exemption, advice, or a step that isn't applicable to this Raft.
    void operator()(Finding finding) const {
        if (!judge.is_strict) finding.facts.add(raft::FindingFact::not_strict);
        const raft::JudgeRow* row = row_for(finding.id, finding.facts, judge.traits);
        if (row == nullptr) return result.findings.push_back(std::move(finding));
        switch (row->ruling) {
            case raft::Ruling::lawful:
                return;
            case raft::Ruling::warning:
                return result.warnings.push_back(
                    {fmt::format("{}: {}", row->reason, finding.sentence)});
            case raft::Ruling::exempt:
                return result.exemptions.push_back(exemption_for(finding, *row));
            case raft::Ruling::not_applicable:
                result.exemptions.push_back(exemption_for(finding, *row));
                return result.findings.push_back(as_inapplicable(std::move(finding), row->reason));
            case raft::Ruling::blameless:  // it fails the run, although the Raft isn't to blame
                return result.findings.push_back(std::move(finding));
            case raft::Ruling::advice:
                finding.sentence += fmt::format(". That is advice, because {}", row->reason);
                [[fallthrough]];
            case raft::Ruling::waste:
                finding.gravity = raft::Gravity::advice;
                if (judge.fails_on_advice()) return result.findings.push_back(std::move(finding));
                return result.set_aside.push_back({std::move(finding), Ruling::advice});
        }
    }
};

RunResult apply_table(const Judge& judge, const Reports& reports) {
    RunResult result;
    for (const Report& report : reports) std::visit(ApplyTable{judge, result}, report);
    return result;
}

// If the simulated disk has lost data in a way that only POSIX allows, but neither ext4 nor XFS,
// the table gets each later failure again with that fact, because it may then count less.
void allow_for_posix_loss(const Judge& judge, const RunContext& context, RunResult& result) {
    if (context.first_posix_loss == 0) return;
    for (Finding& finding : std::exchange(result.findings, {})) {
        // The loss can't excuse an earlier finding, and needn't excuse advice, or a finding without
        // a gravity, which says nothing against the Raft.
        if (finding.event < context.first_posix_loss || gravity_of(finding).empty() ||
            finding.gravity == raft::Gravity::advice) {
            result.findings.push_back(std::move(finding));
            continue;
        }
        // The table may continue the sentence, and then adds a period of its own.
        if (finding.sentence.ends_with('.')) finding.sentence.pop_back();
        finding.facts.add(raft::FindingFact::after_posix_loss);
        ApplyTable{judge, result}(std::move(finding));
    }
    // The Raft's failure is excused, but the steps after it have never run.
    if (result.findings.empty() && context.has_raft_stopped)
        result.exemptions.push_back({id_of(ExemptionKind::rest_of_run), "the rest of the run",
                                     "a loss that only POSIX allows ended it"});
}

}  // namespace

RunResult Judge::rule(const Reports& reports, const RunContext& context) const {
    RunResult result = apply_table(*this, reports);
    for (Finding& failure : result.findings) context.add_circumstances(failure);
    allow_for_posix_loss(*this, context, result);
    rank(result.findings);
    // Only a finding that is already excused can be the cause of another.
    excuse_named(result, known);
    excuse_consequences(result, context);
    ignore_known(result, known);
    if (context.wrong_step) {
        result.findings.push_back(*context.wrong_step);
        result.verdict = result.findings.front().verdict;
    }
    return result;
}

std::vector<Finding> Judge::failures_in(const Reports& reports) const {
    return apply_table(*this, reports).findings;
}

bool Judge::knows(const Finding& finding) const {
    return !known_entries_for(finding, known).empty();
}

bool Judge::suspects_known_stall(const Finding& timeout, const raft::SafetyChecker& safety) const {
    const raft::Symptom symptom = timeout.verdict == Verdict::expectation
                                      ? raft::Symptom::unexpected_state
                                      : raft::Symptom::stop;
    if (knows(timeout) || !safety.known_cause_of(symptom).empty()) return false;
    return std::ranges::any_of(recovery_ids, [&](std::string_view id) {
        return knows(make_finding(Verdict::liveness, std::string(id), ""));
    });
}

void ignore_known(RunResult& result, const std::set<std::string>& known) {
    const bool had_findings = !result.findings.empty();
    put_in_order(result.findings);
    excuse_named(result, known);
    excuse_advice(result, known);
    list_known(result);
    if (result.verdict == Verdict::interrupted) return;
    if (!result.findings.empty())
        result.verdict = result.findings.front().verdict;
    else if (had_findings)
        result.verdict = Verdict::passed;
}

}  // namespace whitewater::scenarios
