// Reruns the scenarios of a kept failure, and also notes any other failure that they show.
#include "scenarios/triage/project/retry.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/report/saved/saved_defaults.hpp"
#include "scenarios/triage/causes/separation.hpp"
#include "scenarios/verdict/findings/findings.hpp"

namespace whitewater::scenarios {

namespace {

// The limits for trying other seeds. A fixed failure uses them up in every test, so a long scenario
// gets fewer seeds.
constexpr std::uint64_t most_other_seeds = 200;
constexpr std::uint64_t events_of_other_seeds = 200'000;

class Retrier {
  public:
    Retrier(const KeptExample& example, const RetryRunner& runner)
        : example_(example), runner_(runner) {}

    // Tries to reproduce a kept failure with today's code: first with its shortest scenario, then
    // with its other scenario, and then with other seeds, because a change may only have moved the
    // failure.
    RetryResult run() {
        std::vector<Scenario> others = example_.forms;
        for (Scenario& form : others)
            keep_defaults(form, example_.defaults, example_.saved_by, runner_.raft);
        const Scenario shortest = others.front();
        others.erase(others.begin());
        if (!reproduces_in({shortest})) {
            // `events_` is the length of the run that has just ended. A longer run gets fewer
            // seeds.
            const std::uint64_t seeds =
                example_.patience *
                std::min(most_other_seeds, events_of_other_seeds / (events_ + 1));
            for (std::uint64_t step = 1; step <= seeds; ++step)
                others.emplace_back(shortest).setup.seed += step;
            runner_.announce_more(others.size());
            if (!reproduces_in(others) && lookalike_) outcome_.runs.push_back(*lookalike_);
        }
        // The caller gets a run to report even if none has failed.
        if (outcome_.runs.empty()) outcome_.runs.push_back({shortest, first_pass_});
        for (JudgedRun& judged : outcome_.runs) judged.result.seed = judged.scenario.setup.seed;
        return outcome_;
    }

  private:
    bool reproduces_in(const std::vector<Scenario>& forms) {
        std::size_t position = 0;
        runner_.executor({})->run(forms, {}, [&](const RunResult& result) {
            take(forms[position++], result);
            return !outcome_.cause;
        });
        return outcome_.cause.has_value();
    }

    // Notes the result of one retry. A run that may show the kept failure, or that fails in a new
    // way, is divided into separate failures, and kept for the report. Others are skipped, because
    // dividing takes further runs.
    void take(const Scenario& form, const RunResult& result) {
        // `events_` is 0 only before the first result.
        const bool is_first = std::exchange(events_, result.figures.records) == 0;
        if (is_first && result.findings.empty()) first_pass_ = result;
        std::set<std::string> ids;
        for (const Finding& finding : result.findings)
            if (is_relevant(finding)) ids.insert(finding.id);
        const bool is_excused = excuses_kept_failure(result);
        const bool is_cut_short = was_ended_by_known(result) && !is_excused;  // by another failure
        outcome_.has_passed |= ids.empty() && !is_cut_short && !is_excused;
        outcome_.is_conclusive |= !is_cut_short && (ids.empty() || breaks_only_rules(result));
        const bool may_be_kept_failure = std::ranges::any_of(
            result.findings, [this](const auto& finding) { return resembles(finding); });
        const bool has_new_ids = !ids.empty() && failed_id_sets_.insert(ids).second;
        if (!may_be_kept_failure && !has_new_ids) return;

        JudgedRun run = runner_.judge(form, result);
        std::erase_if(run.failures,
                      [this](const auto& failure) { return !is_relevant(failure.finding); });
        for (const FailedRun& failure : run.failures) recognize(failure, result);
        // A lookalike begins with the same finding as the saved failure, but lacks a feature that
        // the saved one needs. It is reported only if no other run shows the saved failure itself.
        const bool is_lookalike =
            example_.cause && !outcome_.cause && run.failures.size() == 1 &&
            example_.cause->symptoms.contains(run.failures[0].pattern.symptom);
        if (is_lookalike && !lookalike_) lookalike_ = run;
        if (outcome_.cause || (has_new_ids && !is_lookalike))
            outcome_.runs.push_back(std::move(run));
    }

    // Returns false for a failed step, unless that is the kept failure. The steps of a shrunk
    // scenario fit only its original run, so they may fail with other seeds or other code.
    bool is_relevant(const Finding& finding) const {
        return !is_about_steps(finding) || is_kept_failure(finding);
    }

    bool is_kept_failure(const Finding& finding) const {
        return finding.is_stored_as(example_.finding.id);
    }

    bool resembles(const Finding& finding) const {
        return is_kept_failure(finding) || finding.id == example_.symptom ||
               (example_.cause && example_.cause->symptoms.contains(finding.id));
    }

    // Records the cause if this failure is the kept one. It must begin with the same finding,
    // because the same harm after another broken rule is another bug.
    void recognize(const FailedRun& failure, const RunResult& result) {
        const FailurePattern& pattern = failure.pattern;
        const auto is_expected_symptom = [&](const Finding& finding) {
            if (finding.id != id_without_hash(pattern.symptom)) return false;
            // If the folder names the ID with which the failure began, only that ID will do.
            // Otherwise, its finding or its cause must match.
            if (!example_.symptom.empty()) return finding.id == example_.symptom;
            return resembles(finding) || (!example_.cause && is_kept_failure(failure.finding));
        };
        if (std::ranges::none_of(result.findings, is_expected_symptom)) return;
        // Without a saved cause, the first failure with the right symptom defines the cause.
        FailureCause cause = outcome_.cause.value_or(example_.cause.value_or(cause_of(pattern)));
        cause.symptoms.insert(pattern.symptom);
        if (!has_cause(pattern, cause)) return;
        if (!outcome_.cause || is_kept_failure(failure.finding)) outcome_.finding = failure.finding;
        outcome_.cause = cause;
    }

    bool excuses_kept_failure(const RunResult& result) const {
        return std::ranges::any_of(result.excused(), [this](const auto& excused) {
            return is_kept_failure(excused.finding);
        });
    }

    // A broken rule doesn't end a run.
    static bool breaks_only_rules(const RunResult& result) {
        return std::ranges::all_of(
            result.findings, [](const Finding& finding) { return is_broken_rule(finding.id); });
    }

    const KeptExample& example_;
    const RetryRunner& runner_;
    RetryResult outcome_;
    RunResult first_pass_;
    std::optional<JudgedRun> lookalike_;
    std::set<std::set<std::string>> failed_id_sets_;  // the IDs of each run that has failed
    std::uint64_t events_ = 0;                        // the number of events of the last run
};

}  // namespace

// Divides a run's findings into separate failures, each with the pattern by which its cause is
// recognized. That repeats the run with some findings as known.
JudgedRun RetryRunner::judge(const Scenario& scenario, const RunResult& result) const {
    // The repetitions have the same events up to each finding, so one recording serves for all.
    const sim::Trace trace = executor({})->record(scenario);
    const auto observed = [&](const RunResult& run) -> ObservedRun {
        if (run.findings.empty()) return {run};
        return {run, ingredients_of(run, trace, scenario.setup, raft.guest)};
    };
    const RerunFunction repeat = [&](const std::set<std::string>& known, std::uint64_t events) {
        RunResult again;
        executor(known)->run({scenario}, {events, std::nullopt}, [&again](const RunResult& run) {
            again = run;
            return false;
        });
        return observed(again);
    };
    JudgedRun run{scenario, result, failures_in(observed(result), repeat, SeparationScope::as_run)};
    for (FailedRun& failure : run.failures)
        failure.pattern = within(scenario, failure.finding, failure.pattern);
    return run;
}

RetryResult try_again(const KeptExample& example, const RetryRunner& runner) {
    return Retrier(example, runner).run();
}

Finding undecided_regression(const std::string& folder, const std::string& reason) {
    return make_finding(
        Verdict::undecided, "kept.undecided",
        fmt::format("can't tell whether {} is still fixed, because {}; fix that, keep a new "
                    "example in its place, or remove the folder",
                    folder, reason));
}

std::optional<Finding> doubt_about(const KeptExample& example, const RetryResult& rerun) {
    if (rerun.cause || rerun.is_conclusive) return std::nullopt;
    return undecided_regression(example.folder, "another failure ends each of its runs");
}

Exemption exemption_for(const Finding& finding, const KeptFailure& known) {
    return {id_of(ExemptionKind::known_cause), finding.id, "it has the cause of " + known.folder};
}

void end_as_accepted(const std::string& failure, RunResult& result) {
    const Finding worst = result.findings.front();
    result.fail_only_by(make_finding(Verdict::vacuous, ended_by_known,
                                     fmt::format("{} ended the run: {}", failure, worst.sentence)));
}

}  // namespace whitewater::scenarios
