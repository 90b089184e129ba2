// Words the totals of a campaign, the details that --verbose prints, and each scenario's outcome.
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "scenarios/campaign/summarize/summary.hpp"
#include "scenarios/run/observers/aftermath.hpp"
#include "scenarios/verdict/substance.hpp"
#include "sim/base/text.hpp"

namespace whitewater::campaign {

using scenarios::all_budgets;

namespace {

std::string rough_time(std::uint64_t us) {
    const double seconds = static_cast<double>(us) / 1e6;
    if (seconds < 60) return fmt::format("{:.1f} seconds", seconds);
    if (seconds < 3'600) return fmt::format("{:.1f} minutes", seconds / 60);
    return fmt::format("{:.1f} hours", seconds / 3'600);
}

// Returns the line "title: a, b", or an empty string if there are no items.
template <class Items>
std::string list_line(std::string_view title, const Items& items) {
    if (items.empty()) return {};
    return printable(fmt::format("{}: {}", title, fmt::join(items, ", "))) + "\n";
}

std::string seed_of(RunId run) {
    return to_text(Seeds{run.seed, run.seed});
}

// Returns a line such as "features that worked: snapshots in 12 runs, transfers in 1 run".
std::string features_line(const DeclaredFeatures& declared,
                          const std::map<std::string, std::uint64_t>& runs) {
    std::vector<std::string> items;
    for (const std::string& name : declared.names)
        if (const auto found = runs.find(name); found != runs.end())
            items.push_back(fmt::format("{} in {}", name, counted(found->second, "run")));
    return list_line("features that worked", items);
}

// Returns a line for each reason, with the scenarios that it keeps from running.
std::string left_out_lines(const Plan& plan) {
    std::map<std::string, std::vector<std::string>> by_reason;
    for (const scenarios::Exemption& left_out : plan.left_out)
        by_reason[left_out.reason].push_back(left_out.what);
    std::string text;
    for (const auto& [reason, names] : by_reason)
        text +=
            plan.line_for_left_out({"", fmt::format("{}", fmt::join(names, ", ")), reason}) + "\n";
    return text;
}

}  // namespace

std::string Summary::run_name(const RunId& run) const {
    if (plan_.is_all_drawn(run.scenario) ||
        (plan_.scenarios.size() == 1 && !plan_.is_planned_failure(run)))
        return seed_of(run);
    return fmt::format("{} of {}", seed_of(run), plan_.name_of_scenario(run.scenario));
}

// Returns a line for each warning that all runs of a scenario had. A warning about the adapter
// concerns all scenarios, so it comes only once for each remedy.
std::vector<scenarios::RunWarning> Summary::warnings() const {
    std::vector<scenarios::RunWarning> lines;
    std::set<std::string> remedies;
    for (std::size_t i = 0; i < plan_.scenarios.size(); ++i)
        for (const scenarios::RunWarning& warning : tallies_[i].warnings)
            if (!warning.is_from_adapter)
                lines.push_back({fmt::format("{}: warning, in every run: {}",
                                             plan_.scenarios[i].name, warning.text)});
            else if (remedies.insert(warning.remedy).second)
                lines.push_back({.text = "warning: " + warning.text, .is_from_adapter = true});
    return lines;
}

std::string Summary::unjudged_budgets() const {
    std::vector<std::string> unjudged;
    for (std::size_t i = 0; i < budgets_.size(); ++i)
        if (!is_judged(i) && total_.failed == 0) unjudged.emplace_back(all_budgets()[i].name);
    constexpr std::size_t most_names = 10;
    if (unjudged.size() > most_names)
        unjudged = {fmt::format("{} of {}", unjudged.size(), budgets_.size())};
    return list_line("budgets with too few cases to judge", unjudged);
}

std::string Summary::details() const {
    const auto name = [this](RunId run) { return run_name(run); };
    const scenarios::RunResult together = judge_whole_campaign();
    std::string text = is_search_ ? unjudged_budgets() : "";
    text += features_line(plan_.declared, features_);
    for (const std::string& warning : texts_of(warnings())) text += printable(warning) + "\n";
    text += exemption_counts(total_, name);
    for (const scenarios::Exemption& exemption : together.exemptions)
        text += printable(fmt::format("exempt across all runs: {}: {}, because {}", exemption.id,
                                      exemption.what, exemption.reason)) +
                "\n";
    text += coverage_and_advice(total_, name);
    for (const scenarios::Finding& advice : together.advice())
        text += printable("advice across all runs: " + advice.id + ": " + advice.sentence) + "\n";
    if (!together.advice().empty() || !total_.advice.empty())
        text +=
            "  advice violates none of Raft's guarantees, and fails only with --fail-on advice\n";
    return text + left_out_lines(plan_);
}

std::string Summary::figures() const {
    // Each heading of the summary is one way.
    const auto ways =
        std::ranges::count_if(once_for_each_run(failures_of_runs()), &ListedFailure::fails);
    return fmt::format("{}, {} simulated, {} failed{}{}", counted(total_.runs, "run"),
                       rough_time(simulated_us_), total_.failed,
                       ways > 1 ? fmt::format(" in {} ways", ways) : "",
                       ended_by_known_text(total_));
}

// A scenario counts as skipped, and not as passed, if its runs prove nothing or didn't finish.
ListedScenario Summary::listed_scenario(std::size_t index) const {
    const scenarios::Tally& tally = tallies_[index];
    ListedScenario scenario{
        .name = plan_.scenarios[index].name,
        .ended_runs = tally.ended,
        .has_passed_run = tally.passed > 0,
        .notes = exemption_counts(tally, seed_of) + coverage_and_advice(tally, seed_of),
        .time = times_[index]};
    if (tally.runs == 0)
        scenario.why_skipped = "not reached";
    else if (tally.ended > 0 && tally.passed == 0)
        scenario.why_skipped = "a known failure ended " + counted(tally.ended, "run");
    else if (tally.inapplicable > 0 && tally.passed == 0)
        scenario.why_skipped = "not applicable in " + counted(tally.inapplicable, "run");
    else if (index >= finished_scenarios_)
        scenario.why_skipped = "unfinished after " + counted(tally.runs, "run");
    return scenario;
}

std::string ended_by_known_text(const scenarios::Tally& tally) {
    return (tally.ended == 0 ? "" : fmt::format(", {} ended by a known failure", tally.ended)) +
           (tally.inapplicable == 0 ? "" : fmt::format(", {} not applicable", tally.inapplicable));
}

}  // namespace whitewater::campaign
