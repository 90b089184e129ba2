// Counts results, and finds the problems that only all runs together show.
#include "tools/whitewater/campaign/summary.hpp"

#include <algorithm>

#include "scenarios/shrink/shrunk_text.hpp"  // for tools/dev/unite

namespace whitewater::tools {

using scenarios::budgets;
using scenarios::Verdict;

void Summary::add(const RunRecord& record, const CampaignFolder& folder) {
    ++runs_;
    if (record.has_failed()) add_failure(record, folder);
    if (plan_.is_planned_failure(record.run)) return;
    if (record.has_known_finding) ++known_;
    answered_ += record.answered;
    simulated_us_ += static_cast<std::uint64_t>(record.simulated.us);
    faults_.insert(record.faults.begin(), record.faults.end());
    add_costs(record);

    OfScenario& scenario = scenarios_[record.run.scenario];
    if (scenario.runs++ == 0) scenario.warnings = record.warnings;
    std::erase_if(scenario.warnings, [&record](const std::string& warning) {
        return std::count(record.warnings.begin(), record.warnings.end(), warning) == 0;
    });
    if (record.has_failed()) ++scenario.failed;
    if (record.verdict != Verdict::vacuous) return;
    if (scenario.vacuous++ == 0 || record.run < scenario.first_vacuous->run)
        scenario.first_vacuous = record;
}

void Summary::add_failure(const RunRecord& record, const CampaignFolder& folder) {
    ++failed_;
    Problem& problem = failures_[record.signature];
    if (problem.runs++ > 0 && problem.first < record.run) return;
    problem = {record.verdict, record.signature, record.sentence,
               problem.runs,   record.run,       folder.failure(record.signature).path()};
}

void Summary::add_costs(const RunRecord& record) {
    for (std::size_t i = 0; i < budgets.size(); ++i) {
        const scenarios::Cost& cost = record.costs[i];
        OfBudget& budget = budgets_[i];
        budget.total.needless += cost.needless;
        budget.total.all += cost.all;
        if (cost.needless < budget.most) continue;
        if (cost.needless > budget.most || record.run < budget.worst) budget.worst = record.run;
        budget.most = cost.needless;
    }
}

void Summary::add_gap(Verdict verdict, std::string sentence) {
    gaps_.push_back({verdict, "runs are missing", std::move(sentence)});
}

bool Summary::is_judged(const OfBudget& budget) const {
    return runs_ >= 100 && is_significant(budget.total);
}

void Summary::judge_budgets(std::vector<Problem>& problems) const {
    for (std::size_t i = 0; i < budgets.size(); ++i) {
        const OfBudget& budget = budgets_[i];
        const std::string signature = fmt::format("budget: {}", budgets[i].name);
        // A single unlucky run must not decide.
        const scenarios::Cost others{budget.total.needless - budget.most, budget.total.all};
        if (!is_judged(budget) || !exceeds(others, budgets[i])) continue;
        if (plan_.options.known.contains(signature)) continue;
        problems.push_back({Verdict::expectation, signature,
                            fmt::format("{}. The worst run is {}; --print shows its scenario.",
                                        to_text(budget.total, budgets[i]), name_of(budget.worst))});
    }
}

// A scenario has tested something only if one of its runs has.
void Summary::judge_scenarios(std::vector<Problem>& problems) const {
    for (std::size_t i = 0; i < scenarios_.size(); ++i) {
        const OfScenario& scenario = scenarios_[i];
        const std::string& name = plan_.scenarios[i].name;
        if (scenario.runs == 0 && failures_.empty() && gaps_.empty())
            problems.push_back({Verdict::undecided, name + " never ran",
                                "give the campaign more time or more seeds"});
        if (scenario.runs > 0 && scenario.vacuous == scenario.runs)
            problems.push_back({Verdict::vacuous, "every run of " + name,
                                fmt::format("with seed {}: {}", scenario.first_vacuous->run.seed,
                                            scenario.first_vacuous->sentence)});
    }
}

std::vector<Problem> Summary::problems() const {
    std::vector<Problem> problems;
    problems.reserve(failures_.size());
    for (const auto& failure : failures_) problems.push_back(failure.second);
    std::sort(problems.begin(), problems.end(),
              [](const Problem& a, const Problem& b) { return a.first < b.first; });
    judge_budgets(problems);
    judge_scenarios(problems);
    problems.insert(problems.end(), gaps_.begin(), gaps_.end());
    return problems;
}

Verdict Summary::verdict() const {
    scenarios::WorstFinding worst;
    for (const Problem& problem : problems()) worst.note(problem.verdict);
    return worst.verdict();
}

}  // namespace whitewater::tools
