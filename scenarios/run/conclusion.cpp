// Collects the reports of a run's observers, and has the judge rule on them.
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

// Returns the finding of a failed check as of now, with the time at the start of its sentence.
Finding RunLoop::failed_now(Finding finding) {
    finding.sentence.insert(0, "at " + to_text(cluster_.world().now()) + ": ");
    return found_now(std::move(finding));
}

Finding RunLoop::found_now(Finding finding) {
    return scenarios::found_now(std::move(finding), cluster_.world());
}

void RunLoop::report(Verdict verdict, std::string id, std::string sentence) {
    report(found_now(make_finding(verdict, std::move(id), std::move(sentence))));
}

void RunLoop::report_failed_step(const Finding& finding) {
    // A shutdown needs no leader, so a cluster that can't elect one doesn't explain it.
    const bool has_waited =
        finding.verdict == Verdict::liveness || steps_.failures().has_missed_answer();
    const bool needs_leader = has_waited && !finding.kind.is(Family::stop);
    report_step(finding, needs_leader ? facts_of_stall(cluster_) : raft::Facts{});
}

// Reports the failure of a step, or the finding that a line had no effect.
void RunLoop::report_step(Finding finding, raft::Facts facts) {
    if (finding.at == formed_at_ && steps_.has_failed_on_election())
        facts.add(raft::FindingFact::elected_while_forming);
    finding.facts.add(facts);
    UnmetSteps{fitted_, steps_, cluster_, features_.has_seen_stall()}.explain(finding);
    fitted_.name_ignored_settings(finding);
    report(std::move(finding));
}

void RunLoop::report_with(raft::FindingFact fact, Finding finding) {
    finding.facts.add(fact);
    report(std::move(finding));
}

void RunLoop::report_warnings(const std::vector<std::string>& texts) {
    for (const std::string& text : texts) report(RunWarning{text});
}

// Gets the first wrong step of our own Raft, and returns true if the run should show its harm.
//
// A leader keeps its lease during a transfer, which the audit reports at once. A second later, two
// servers hold a lease. That violation says more, so it sets the verdict, and the wrong step comes
// last (Audit.ComesAfterARealCheckThatTheRunBreaksLater). Without a violation, the run ends at the
// wrong step, so that its trace and its causes have nothing that came later.
bool RunLoop::goes_on_after(const raft::ConsensusFailure& wrong_step) {
    if (!will_violate_) return false;
    Reports so_far = reports_;
    so_far.emplace_back(&cluster_.safety().findings());
    so_far.emplace_back(failed_now(finding_of(wrong_step)));
    const std::vector<Finding> failed = judge_.rule(so_far, context()).findings;
    // A wrong step that is known, or that follows a violation, has nothing more to show.
    const bool sets_verdict = !failed.empty() && failed.front().kind.is(Family::audit);
    if (!sets_verdict || !will_violate_()) return false;
    wrong_step_ = failed.front();
    return true;
}

bool RunLoop::has_waited_in_vain() const {
    const std::vector<Finding> failed = failures();
    if (failed.empty() || has_failed()) return false;
    return steps_.failures().has_missed_answer() ||
           std::ranges::contains(failed, Verdict::liveness, &Finding::verdict);
}

RunResult RunLoop::conclude() {
    report_safety();
    const std::string stacks = has_waited_in_vain() ? stacks_of(cluster_) : "";
    report_history();
    for (const Finding& finding : steps_.failures().missed_qualities())
        report_with(raft::FindingFact::quality, finding);
    report_if_nothing_failed();
    report_exemptions();
    reports_.append_range(notices_of(cluster_));

    RunResult result = judge_.rule(reports_, context());
    result.seed = options_.seed;
    result.raft = options_.raft.name;
    result.fingerprint = cluster_.world().recorder().fingerprint();
    result.figures = figures();
    result.stacks = stacks;
    // No mistake with timers excuses a broken promise, so only a stall gets a hint.
    if (!result.findings.empty() && !options_.raft.is_ours() && result.verdict >= Verdict::liveness)
        result.findings.front().hint = timer_hint(features_.timers(), cluster_);
    return result;
}

// Reports the violations, and the crash or the failed CHECK that has ended the run.
void RunLoop::report_safety() {
    // A broken property came first, but a death is graver than a broken rule.
    const bool has_broken_property = cluster_.first_property() != nullptr;
    if (is_aborted() && !has_broken_property) report(options_.abort->finding);
    report(&cluster_.safety().findings());
    if (is_aborted() && has_broken_property) report(options_.abort->finding);
    for (Finding& finding : failed_checks(cluster_)) report(failed_now(std::move(finding)));
}

void RunLoop::report_history() {
    JudgedHistory judged = check_history(cluster_.operations(), options_.budget);
    figures_.linearizability = std::move(judged.path);
    if (!judged.finding) return;
    Finding& finding = *judged.finding;
    if (finding.verdict == Verdict::undecided)
        finding = found_now(finding);
    else if (recovered_ != 0 && finding.event > recovered_)
        mark_as_after_recovery(finding);
    report(std::move(finding));
}

// Reports what would add nothing to a failure: that the run hasn't tested what it was meant to, and
// a violation that no client noticed.
void RunLoop::report_if_nothing_failed() {
    // After a stall that doesn't count, requests are still open through no fault of the
    // scenario.
    const bool has_stalled = phase_ && !figures_.recovery;
    const bool is_complete = failures().empty() && !options_.until && !has_stalled;
    if (!scenario_.setup.is_lenient) {
        const VacuityCheck vacuity(
            steps_.injector(), steps_.chaos_runs(), steps_.empty_steps(),
            {.has_adapter = options_.raft.adapter() != nullptr, .fails = options_.fail_idle});
        report_warnings(steps_.injector().needless());
        if (is_complete) {
            report_warnings(vacuity.idle_faults());
            for (const Finding& finding : vacuity.vacuous()) report_step(finding);
        }
    }
    report_warnings(fitted_.warnings());
    if (is_complete && cluster_.world().steps() == 0)
        report(Verdict::vacuous, "vacuity_check.nothing_happened",
               "the run ended before anything happened");
    if (auto finding = unobserved_violation(cluster_.operations(), failures()))
        report(found_now(std::move(*finding)));
}

void RunLoop::report_exemptions() {
    if (scenario_.setup.liveness == LivenessScope::off)
        report(Exemption{"not_checked.recovery", "recovery", "the scenario has `liveness off`"});
    if (scenario_.setup.raft.audit && !judge_.fails_on_advice())
        report(Exemption{"not_checked.audit", "the audit", "it gives only advice"});
    if (const auto& step = steps_.failures().first_skipped())
        report_with(raft::FindingFact::lenient, *step);
    reports_.append_range(fitted_.exemptions(steps_.administrator()));
    if (const auto lost_disks = void_exemption(cluster_)) report(*lost_disks);
    if (const auto lost_writes = lost_writes_exemption(cluster_.operations())) report(*lost_writes);
    reports_.append_range(exemptions_for(cluster_.safety().skipped()));
    if (const auto forgotten = forgetful_exemption(cluster_.world())) report(*forgotten);
}

RunContext RunLoop::context() const {
    const raft::SafetyChecker& safety = cluster_.safety();
    return {.known_violations = safety.findings().excused(),
            .known_cause_of =
                [&safety](raft::Symptom symptom) { return safety.known_cause_of(symptom); },
            .add_circumstances =
                [this](Finding& failure) {
                    differences_.add_to(failure);
                    name_forgetful_starts(cluster_.world(), failure);
                    name_damage(cluster_, failure);
                    name_overtaking(cluster_, failure);
                },
            .first_posix_loss = cluster_.world().first_posix_loss(),
            .has_raft_stopped = cluster_.failed_consensus().has_value(),
            .wrong_step = wrong_step_};
}

RunFigures RunLoop::figures() {
    RunFigures figures = figures_;
    add_figures(scenario_, cluster_, steps_.conditions(), figures);
    figures.records = cluster_.world().recorder().last();
    figures.asked = features_.asked();
    figures.worked = features_.worked();
    figures.worked.merge(matched_checked_fields(options_.raft.checked_files(), cluster_));
    figures.omitted = omitted_fields(cluster_.safety().findings());
    return figures;
}

}  // namespace whitewater::scenarios
