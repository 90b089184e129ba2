// Hands the findings of a run to the judge, and completes its result.
#include <fmt/format.h>

#include <algorithm>

#include "scenarios/run/observers/aftermath.hpp"
#include "scenarios/run/observers/checked_files.hpp"
#include "scenarios/run/observers/forgetful_starts.hpp"
#include "scenarios/run/run_loop.hpp"
#include "scenarios/run/setup/guest_raft.hpp"
#include "scenarios/run/steps/unmet_steps.hpp"
#include "scenarios/run/steps/vacuity_check.hpp"
#include "scenarios/verdict/exemption.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "scenarios/verdict/substance.hpp"
#include "scenarios/verdict/void_checks.hpp"

namespace whitewater::scenarios {

void RunLoop::add(Verdict verdict, std::string id, std::string sentence) {
    add(make_finding(verdict, std::move(id), std::move(sentence)));
}

Finding RunLoop::found_now(Finding finding) {
    return scenarios::found_now(std::move(finding), cluster_.world());
}

void RunLoop::add(Finding finding) {
    judge_.admit(found_now(std::move(finding)), result_);
}

void RunLoop::add_limit_exceeded(Time limit) {
    add(Verdict::liveness, "limit.reached",
        fmt::format("the steps did not finish within the limit of {} because {}: {}",
                    to_text(limit), steps_.what_is_running(), describe(cluster_)));
}

void RunLoop::add_failed_step(const Finding& finding) {
    // A shutdown needs no leader, so a cluster that can't elect one doesn't explain it.
    const bool has_waited = finding.verdict == Verdict::liveness || steps_.has_missed_answer();
    const bool needs_leader = has_waited && !finding.kind.is(Family::stop);
    add_of_step(finding, needs_leader ? facts_of_stall(cluster_) : raft::Facts{});
}

// Adds the failure of a step, or the finding that a line had no effect.
void RunLoop::add_of_step(Finding finding, raft::Facts facts) {
    if (finding.at == formed_at_ && steps_.has_failed_on_election())
        facts.add(raft::FindingFact::elected_while_forming);
    finding.facts.add(facts);
    UnmetSteps{fitted_, steps_, cluster_, features_.has_seen_stall()}.explain(finding);
    fitted_.name_ignored_settings(finding);
    judge_.admit(std::move(finding), result_);
}

void RunLoop::add_with(raft::FindingFact fact, Finding finding) {
    finding.facts.add(fact);
    judge_.admit(std::move(finding), result_);
}

bool RunLoop::has_waited_in_vain() const {
    if (result_.findings.empty() || has_failed()) return false;
    return steps_.has_missed_answer() ||
           std::ranges::contains(result_.findings, Verdict::liveness, &Finding::verdict);
}

void RunLoop::conclude() {
    const raft::SafetyChecker& safety = cluster_.safety();
    add_violations(safety.findings(), result_);
    differences_.add_to(result_.findings);
    if (is_aborted())  // a broken property came first, but a death is graver than a broken rule
        result_.findings.insert(
            cluster_.first_property() ? result_.findings.end() : result_.findings.begin(),
            options_.abort->finding);
    if (has_waited_in_vain()) result_.stacks = stacks_of(cluster_);
    for (Finding& finding : failed_checks(cluster_)) add(std::move(finding));
    add_history();
    for (const Finding& finding : steps_.missed_qualities())
        add_with(raft::FindingFact::quality, finding);
    check_vacuity();
    if (auto finding = unobserved_violation(cluster_.operations(), result_.findings))
        add(std::move(*finding));
    collect_exemptions();
    note_forgetful_starts(cluster_.world(), result_);
    judge_own_files(cluster_, judge_, result_);
    add_figures(scenario_, cluster_, steps_.conditions(), result_.figures);
    result_.figures.records = cluster_.world().recorder().last();
    result_.figures.asked = features_.asked();
    result_.figures.worked = features_.worked();
    result_.figures.worked.merge(matched_checked_fields(options_.guest, cluster_));
    result_.figures.omitted = omitted_fields(safety.findings());
    result_.seed = options_.seed;
    result_.raft = options_.raft;
    result_.fingerprint = cluster_.world().recorder().fingerprint();
    judge_.conclude(result_, safety.findings(),
                    [&safety](raft::Symptom symptom) { return safety.known_cause_of(symptom); });
    // No mistake with timers excuses a broken promise, so only a stall gets a hint.
    if (!result_.findings.empty() && !is_ours() && result_.verdict >= Verdict::liveness)
        result_.findings.front().hint = timer_hint(features_.timers(), cluster_);
}

void RunLoop::check_vacuity() {
    // After a stall that doesn't count, requests are still open through no fault of the
    // scenario.
    const bool has_stalled = phase_ && !result_.figures.recovery;
    const bool is_complete = result_.findings.empty() && !options_.until && !has_stalled;
    if (!scenario_.setup.is_lenient) {
        const VacuityCheck vacuity(
            steps_.faults(), steps_.chaos_runs(), steps_.empty_steps(),
            {.has_adapter = options_.guest != nullptr, .fails = options_.fail_idle});
        add_warnings(vacuity.warnings());
        if (is_complete) {
            add_warnings(vacuity.idle_faults());
            for (const Finding& finding : vacuity.vacuous()) add_of_step(finding);
        }
    }
    add_warnings(fitted_.warnings());
    if (is_complete && cluster_.world().steps() == 0)
        add(Verdict::vacuous, "vacuity_check.nothing_happened",
            "the run ended before anything happened");
}

void RunLoop::add_warnings(const std::vector<std::string>& warnings) {
    for (const std::string& text : warnings) result_.warnings.push_back({text});
}

void RunLoop::add_history() {
    JudgedHistory judged = check_history(cluster_.operations(), options_.budget);
    result_.figures.linearizability = std::move(judged.path);
    if (!judged.finding) return;
    if (judged.finding->verdict == Verdict::undecided) return add(std::move(*judged.finding));
    if (recovered_ != 0 && judged.finding->event > recovered_)
        mark_as_after_recovery(*judged.finding);
    judge_.admit(std::move(*judged.finding), result_);
}

void RunLoop::collect_exemptions() {
    std::vector<Exemption>& list = result_.exemptions;
    if (scenario_.setup.liveness == LivenessScope::off)
        list.push_back({"not_checked.recovery", "recovery", "the scenario has `liveness off`"});
    if (scenario_.setup.raft.audit && !judge_.fails_on_advice())
        list.push_back({"not_checked.audit", "the audit", "it gives only advice"});
    if (const auto& step = steps_.first_skipped()) add_with(raft::FindingFact::lenient, *step);
    fitted_.exempt(steps_.administrator(), list);
    exempt_void(cluster_, list);
    exempt_lost_writes(cluster_.operations(), list);
    result_.void_reason = void_reason(cluster_);
    result_.skipped = cluster_.safety().skipped();
    exempt_skipped(result_.skipped, list);
}

}  // namespace whitewater::scenarios
