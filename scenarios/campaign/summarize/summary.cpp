// Counts results, and finds the problems that only all runs together show.
#include "scenarios/campaign/summarize/summary.hpp"

#include <algorithm>

#include "raft/invariants/safety/findings.hpp"
#include "scenarios/campaign/plan/reproduction.hpp"
#include "scenarios/campaign/summarize/upstream_bugs.hpp"
#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "scenarios/verdict/judge.hpp"
#include "scenarios/verdict/substance.hpp"

namespace whitewater::campaign {

using scenarios::all_budgets;
using scenarios::make_finding;
using scenarios::RunResult;
using scenarios::Verdict;

// Adds a run to the totals of the campaign and of its scenario. In a search, a run that tested less
// than it asks for is no failure, because random scenarios often do.
void Summary::add(const RunRecord& record) {
    RunResult result = record.result;
    if (record.is_of_search) excuse_vacuous(result);
    if (!result.findings.empty() &&
        result.findings.front().kind.is(scenarios::Family::not_applicable))
        why_inapplicable_.emplace(record.run.scenario, result.findings.front().sentence);
    simulated_us_ += static_cast<std::uint64_t>(result.figures.ended.us);
    total_.add(result, record.run.scenario);
    tallies_[record.run.scenario].add(result, record.run.scenario);
    for (const scenarios::FailedRun& failed : record.failures) add_failure(failed);
    for (const std::string& fault : record.faults) ++faults_[fault];
    for (const std::string& feature : result.figures.worked) ++features_[feature];
    is_search_ |= record.is_of_search;
    if (record.has_feature_sample) ++sampled_runs_;
    add_costs(record);
}

std::vector<SimilarBug> Summary::expected_bugs_of(const scenarios::FailedRun& failed) const {
    std::vector<SimilarBug> bugs;
    for (const auto& [title, bug] : expected_bugs_.accounting_for(failed))
        bugs.push_back({title, bug->name});
    if (bugs.size() > most_similar_bugs) bugs.clear();
    return bugs;
}

// Keeps the failure for the groups of the summary. The lowest run counts as the first, because
// `merge` adds the runs of its shards in any order.
void Summary::add_failure(const scenarios::FailedRun& failed) {
    if (!worst_failure_ || outranks(failed.finding, *worst_failure_))
        worst_failure_ = failed.finding;
    if (failed.is_kept) return kept_runs_.add(failed);
    const std::pair kind(failed.finding.id, beginning_of_pattern(failed.pattern));
    RunId& first = first_runs_.try_emplace(kind, failed.run).first->second;
    first = std::min(first, failed.run);
    failed_runs_.add(failed);
}

// Adds the run's wasted work to each budget, and remembers the worst run. The earlier run wins a
// tie, so the order in which `merge` adds runs doesn't matter.
void Summary::add_costs(const RunRecord& record) {
    if (record.ended_search_early) has_ended_early_ = true;
    for (std::size_t i = 0; i < record.counts.size(); ++i) {
        const scenarios::Count& count = record.counts[i];
        BudgetTotals& budget = budgets_[i];
        const bool wins_tie =
            count.cost.needless == budget.worst.cost.needless && record.run < budget.worst_run;
        if (!budget.add(count) && !wins_tie) continue;
        budget.worst = count;
        budget.worst_run = record.run;
    }
}

ListedFailure Summary::problem_of(std::size_t scenario, scenarios::Finding finding,
                                  std::string command) const {
    const std::string name = plan_.name_of_scenario(scenario);
    finding.sentence.insert(0, name + ": ");
    return {.finding = std::move(finding), .command = std::move(command), .scenario = name};
}

void Summary::add_unmet_must_violate(std::size_t scenario, const scenarios::MustViolate& must,
                                     const std::string& command) {
    const std::string sentence =
        fmt::format("expected a run to violate {}, but none did", must.property);
    other_problems_.push_back(problem_of(
        scenario, make_finding(Verdict::expectation, "must.not_violated", sentence), command));
}

void Summary::note_early_end(Verdict verdict, const std::string& sentence, std::size_t scenario) {
    const std::string before =
        missing_runs_ ? missing_runs_->sentence + "; " : "runs are missing; ";
    missing_runs_ = make_finding(verdict, "campaign.unfinished", before + sentence);
    finished_scenarios_ = scenario;
}

bool Summary::is_judged(std::size_t row) const {
    constexpr std::uint64_t fewest_runs_to_judge = 100;
    return total_.runs >= fewest_runs_to_judge && budgets_[row].can_judge(all_budgets()[row]);
}

scenarios::Judge Summary::judge() const {
    return {plan_.options.known, plan_.options.fail_on.value_or(raft::default_fail_on(plan_.raft))};
}

scenarios::Finding Summary::finding_of_budget(std::size_t row) const {
    const scenarios::Budget& budget = all_budgets()[row];
    const BudgetTotals& sum = budgets_[row];
    const std::string place = sum.worst.server == nobody
                                  ? ""
                                  : fmt::format(", first on {} at {}", name_of(sum.worst.server),
                                                to_text(sum.worst.first_bad_time));
    return make_finding(Verdict::expectation, fmt::format("budget.{}", budget.name),
                        fmt::format("{}. The worst run is {}{}; --print shows its scenario.",
                                    to_text(sum.total, budget), run_name(sum.worst_run), place),
                        {std::string(budget.name)});
}

// Returns a finding or advice for each exceeded limit on wasted work, such as needless elections.
// One that is marked as known is only noted.
RunResult Summary::judge_budgets(IsExceeded is_exceeded) const {
    scenarios::Reports reports;
    for (std::size_t i = 0; i < budgets_.size(); ++i)
        if (is_judged(i) && (budgets_[i].*is_exceeded)(all_budgets()[i]))
            reports.emplace_back(finding_of_budget(i));
    return judge().rule(reports);
}

bool Summary::is_far_over_a_budget() const {
    return !judge_budgets(&BudgetTotals::is_far_over).findings.empty();
}

// Returns the findings that only all runs together show: too much wasted work, and things that no
// run has tested. If runs are missing, only the wasted work is judged, because the missing runs
// might have exercised what the others never did.
RunResult Summary::judge_whole_campaign() const {
    RunResult result = judge_budgets(&BudgetTotals::is_over);
    if (missing_runs_) return result;
    // One shard can be far over a budget while the sum of all shards is within it. No finding then
    // fails the search, but that shard has skipped seeds, so the search must not pass.
    if (has_ended_early_ && result.findings.empty())
        result.findings.push_back(
            make_finding(Verdict::undecided, "campaign.unfinished",
                         "a shard stopped at an exceeded budget, but the combined shards are "
                         "within it; search again without --fail-fast"));
    const RunResult vacuity = judge_vacuity(total_, plan_.options.known);
    result.findings.append_range(vacuity.findings);
    result.exemptions.append_range(vacuity.exemptions);
    result.set_aside.append_range(vacuity.set_aside);
    return result;
}

// Adds a problem for each scenario that never ran, or whose runs were all vacuous.
void Summary::judge_scenarios(std::vector<ListedFailure>& problems) const {
    if (plan_.declared.lab_part && plan_.declared.has_failing_lab_part)
        problems.push_back({.finding = scenarios::failing_part_after(*plan_.declared.lab_part)});
    if (plan_.scenarios.empty())
        problems.push_back({.finding = make_finding(Verdict::vacuous, "campaign.nothing_applicable",
                                                    "this Raft can run none of the scenarios")});
    for (std::size_t i = 0; i < plan_.scenarios.size(); ++i) {
        const scenarios::Tally& tally = tallies_[i];
        // After a failure or an early end, the campaign already has a reason not to pass.
        if (tally.runs == 0 && total_.failed == 0 && !missing_runs_)
            problems.push_back(
                problem_of(i, make_finding(Verdict::undecided, "campaign.never_ran",
                                           "it never ran; give the search more time or seeds")));
        const auto* vacuous = tally.exempt(scenarios::ExemptionKind::vacuous_run);
        if (vacuous == nullptr || vacuous->runs < tally.runs) continue;
        const std::string sentence =
            fmt::format("no run exercised everything that the scenario asks for; with seed {}: {}",
                        vacuous->first.seed, vacuous->example.reason);
        problems.push_back(
            problem_of(i, make_finding(Verdict::vacuous, "campaign.always_vacuous", sentence),
                       command_to_repeat(plan_, vacuous->first)));
    }
}

std::vector<ListedFailure> Summary::problems() const {
    std::vector<ListedFailure> problems = other_problems_;
    for (const scenarios::Finding& finding : judge_whole_campaign().findings)
        problems.push_back({.finding = finding});
    judge_scenarios(problems);
    if (missing_runs_) problems.push_back({.finding = *missing_runs_});
    if (worst_failure_) return problems;
    for (std::size_t scenario = 0; scenario < plan_.scenarios.size(); ++scenario)
        if (const auto finding = judge_share_of_passes(tallies_[scenario]);
            finding && problems.empty())
            problems.push_back(problem_of(scenario, *finding));
    return problems;
}

Verdict Summary::verdict() const {
    scenarios::WorstFinding worst;
    if (total_.failed > 0) worst.note(total_.worst.example);
    if (worst_failure_) worst.note(*worst_failure_);
    for (const ListedFailure& problem : problems()) worst.note(problem.finding);
    return worst.verdict();
}

// A value of --known that matched nothing is a typo, or its bug is gone.
int Summary::finish(host::Notifier& notifier) const {
    // A value may match no single run, but a finding about all runs, such as an exceeded budget.
    const std::set<std::string> excused = judge_whole_campaign().known_words();
    const std::vector<std::string_view> checks(raft::check_names().begin(),
                                               raft::check_names().end());
    std::string unused;
    std::string hint;
    for (const std::string& word : plan_.options.known) {
        if (total_.exempt(scenarios::ExemptionKind::known, word) != nullptr ||
            excused.contains(word))
            continue;
        unused += (unused.empty() ? "'" : " or '") + word + "'";
        // Suggest a spelling only if the part before the dot names no check.
        if (hint.empty() && !raft::check_named(raft::check_in(word)))
            hint = scenarios::did_you_mean(raft::check_in(word), checks);
    }
    if (!unused.empty()) notifier.note("no run had the known failure {}{}", unused, hint);
    return exit_code(verdict());
}

}  // namespace whitewater::campaign
