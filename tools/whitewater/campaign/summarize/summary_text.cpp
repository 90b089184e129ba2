// Describes a campaign in full, for --verbose and for CI servers.
#include <fmt/ranges.h>

#include <set>

#include "scenarios/run/observers/aftermath.hpp"
#include "scenarios/verdict/substance.hpp"
#include "sim/base/text.hpp"
#include "tools/whitewater/campaign/summarize/summary.hpp"
#include "tools/whitewater/support/output/text_lines.hpp"

namespace whitewater::tools {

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

std::string indented(const std::vector<std::string>& lines) {
    std::string text;
    for (const std::string& line : lines) text += "  " + printable(line) + "\n";
    return text;
}

// Only the examples that the summary lists still have their folders.
std::string how_to_repeat(const CampaignProblem& problem) {
    std::vector<std::string> lines = problem.command_and_folder;
    if (lines.size() > 1 && !FailureFolder(lines.back()).has(".")) lines.pop_back();
    return indented(lines);
}

std::size_t headings_in(const std::vector<ListedFailure>& causes) {
    std::vector<ListedFailure> printed = once_for_each_run(causes);
    std::erase_if(printed, [](const ListedFailure& failure) { return !failure.fails(); });
    return printed.size();
}

std::string seed_of(RunId run) {
    return to_text(Seeds{run.seed, run.seed});
}

// The next two functions return the line for a relaxed check, or for advice, that concerns the
// whole campaign.
std::string line_for(const scenarios::Exemption& exemption) {
    return printable(fmt::format("exempt across all runs: {}: {}, because {}", exemption.id,
                                 exemption.what, exemption.reason)) +
           "\n";
}
std::string line_for(const scenarios::Finding& advice) {
    return printable(fmt::format("advice across all runs: {}: {}", advice.id, advice.sentence)) +
           "\n";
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

std::string Summary::line_of(const CampaignProblem& problem) const {
    std::string what = scenarios::name_of(problem.finding.verdict);
    if (problem.runs > 0)
        what += fmt::format(" in {}, first with {}", counted(problem.runs, "run"),
                            run_name({problem.seed, *problem.scenario}));
    else if (problem.scenario)
        what += " in " + plan_.name_of_scenario(*problem.scenario);
    std::vector<std::string> lines = {what + ": " + problem.finding.sentence};
    for (const auto& [seed, verdict] : problem.upgrades)
        lines.push_back(fmt::format("seed {}: {}", seed, to_text(verdict)));
    return indented(lines);
}

// Returns a line for each warning that all runs of a scenario had. A warning about the adapter
// concerns all scenarios, so it comes only once for each remedy.
std::vector<std::string> Summary::warnings() const {
    std::vector<std::string> lines;
    std::set<std::string> remedies;
    for (std::size_t i = 0; i < plan_.scenarios.size(); ++i)
        for (const std::string& warning : tallies_[i].warnings)
            if (!warning.starts_with(scenarios::adapter_warning_prefix))
                lines.push_back(
                    fmt::format("{}: warning, in every run: {}", plan_.scenarios[i].name, warning));
            else if (remedies.insert(scenarios::remedy_in(warning)).second)
                lines.push_back("warning: " + warning);
    return lines;
}

std::string Summary::details_of_search() const {
    std::vector<std::string> faults;
    for (const auto& [kind, runs] : faults_) faults.push_back(kind);
    std::vector<std::string> unjudged;
    for (std::size_t i = 0; i < budgets_.size(); ++i)
        if (!is_judged(i) && total_.failed == 0) unjudged.emplace_back(all_budgets()[i].name);
    constexpr std::size_t most_names = 10;
    if (unjudged.size() > most_names)
        unjudged = {fmt::format("{} of {}", unjudged.size(), budgets_.size())};
    return list_line("faults that took effect", faults) +
           fmt::format("operations answered: {}\n", total_.answered) +
           list_line("budgets with too few cases to judge", unjudged);
}

std::string Summary::details() const {
    const auto name = [this](RunId run) { return run_name(run); };
    const scenarios::RunResult together = judge_whole_campaign();
    std::string text = is_search() ? details_of_search() : "";
    text += features_line(plan_.declared, features_);
    for (const std::string& warning : warnings()) text += printable(warning) + "\n";
    text += exemption_counts(total_, name);
    for (const scenarios::Exemption& exemption : together.exemptions) text += line_for(exemption);
    text += coverage_and_advice(total_, name);
    for (const scenarios::Finding& advice : together.advice) text += line_for(advice);
    if (!together.advice.empty() || !total_.advice.empty())
        text +=
            "  advice violates none of Raft's guarantees, and fails only with --fail-on advice\n";
    return text + left_out_lines(plan_);
}

std::string Summary::figures() const {
    std::set<std::string> ids;
    for (const auto& [scenario_and_id, problem] : failed_)
        if (problem.runs > problem.later_runs) ids.insert(scenario_and_id.second);
    // Once the runs are grouped by cause, each heading is one way.
    const std::size_t ways = causes_ ? headings_in(*causes_) : ids.size();
    return fmt::format("{}, {} simulated, {} failed{}{}", counted(total_.runs, "run"),
                       rough_time(simulated_us_), total_.failed,
                       ways > 1 ? fmt::format(" in {} ways", ways) : "",
                       ended_by_known_text(total_));
}

std::string Summary::notes_on(std::size_t scenario) const {
    return exemption_counts(tallies_[scenario], seed_of) +
           coverage_and_advice(tallies_[scenario], seed_of);
}

// Returns the JUnit case that stands for a whole scenario. Its name is the same whatever happens,
// so a CI server can show that a scenario broke, and that it was fixed. A scenario without a
// problem counts as skipped, and not as passed, if its runs prove nothing or didn't finish.
JunitCase Summary::case_of_scenario(std::size_t index,
                                    const std::vector<CampaignProblem>& all_problems) const {
    using enum JunitCase::Outcome;
    JunitCase test{.name = printable(plan_.scenarios[index].name), .time = times_[index]};
    for (const CampaignProblem& problem : all_problems) {
        if (problem.scenario != index) continue;
        if (test.outcome != failed) {  // a case has one message, so the first problem gives it
            test.outcome = failed;
            test.message = printable(problem.finding.sentence);
            test.type = scenarios::name_of(problem.finding.verdict);
        }
        test.details += line_of(problem) + how_to_repeat(problem);
    }
    test.details += notes_on(index);
    if (test.outcome == failed) return test;

    const scenarios::Tally& tally = tallies_[index];
    test.outcome = skipped;
    if (tally.runs == 0)
        test.message = "not reached";
    else if (tally.ended > 0 && tally.passed == 0)
        test.message = "a known failure ended " + counted(tally.ended, "run");
    else if (tally.inapplicable > 0 && tally.passed == 0)
        test.message = "not applicable in " + counted(tally.inapplicable, "run");
    else if (index >= finished_scenarios_)
        test.message = "unfinished after " + counted(tally.runs, "run");
    else
        test.outcome = passed;
    return test;
}

// Returns the JUnit XML, with one test case for each problem and one for each scenario.
std::string Summary::junit() const {
    using enum JunitCase::Outcome;
    const std::vector<CampaignProblem> all_problems = problems();
    std::vector<JunitCase> cases;
    for (const CampaignProblem& problem : all_problems) {
        const scenarios::Finding& finding = problem.finding;
        cases.push_back({finding.id, failed, printable(finding.sentence),
                         scenarios::name_of(finding.verdict),
                         line_of(problem) + how_to_repeat(problem)});
        if (!problem.scenario) continue;
        cases.back().name.insert(0, printable(plan_.name_of_scenario(*problem.scenario)) + ": ");
        cases.back().details += notes_on(*problem.scenario);
    }
    for (std::size_t i = 0; i < plan_.scenarios.size(); ++i) {
        const JunitCase whole = case_of_scenario(i, all_problems);
        cases.push_back(whole);
        const scenarios::Tally& tally = tallies_[i];
        // `ended` counts the runs that a known failure has cut short. They get a case of their own,
        // unless the scenario's case is already skipped because of them.
        if (tally.ended > 0 && (tally.passed > 0 || whole.outcome == failed))
            cases.push_back({whole.name + ": " + scenarios::ended_by_known, skipped,
                             "a known failure ended " + counted(tally.ended, "run")});
    }
    const scenarios::RunResult together = judge_whole_campaign();
    for (const scenarios::Finding& advice : together.advice)
        // Advice fails nothing, so its case has no message and no type, but only details.
        cases.push_back({advice.id, passed, "", "", line_for(advice)});
    for (const scenarios::Exemption& exemption : together.exemptions)
        cases.push_back({printable(exemption.id), skipped, line_for(exemption)});
    for (const scenarios::Exemption& left_out : plan_.left_out)
        cases.push_back({printable(left_out.what), skipped, "not applicable: " + left_out.reason});
    return junit_text(plan_.raft_name.empty() ? "whitewater" : plan_.raft_name, cases);
}

std::string ended_by_known_text(const scenarios::Tally& tally) {
    return (tally.ended == 0 ? "" : fmt::format(", {} ended by a known failure", tally.ended)) +
           (tally.inapplicable == 0 ? "" : fmt::format(", {} not applicable", tally.inapplicable));
}

}  // namespace whitewater::tools
