// Describes the summary of a campaign for people and for CI servers.
#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>
#include <tuple>

#include "scenarios/judge/substance.hpp"
#include "sim/base/printable.hpp"
#include "tools/whitewater/campaign/reproduction.hpp"
#include "tools/whitewater/campaign/summary.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/output/style.hpp"
#include "tools/whitewater/support/text_lines.hpp"

namespace whitewater::tools {

using scenarios::all_budgets;
using scenarios::Verdict;

namespace {

std::string rough_time(std::uint64_t us) {
    const double seconds = static_cast<double>(us) / 1e6;
    if (seconds < 60) return fmt::format("{:.1f} seconds", seconds);
    if (seconds < 3'600) return fmt::format("{:.1f} minutes", seconds / 60);
    return fmt::format("{:.1f} hours", seconds / 3'600);
}

// Returns an empty string if there are no items.
template <class Items>
std::string list_line(std::string_view title, const Items& items) {
    if (items.empty()) return {};
    return printable(fmt::format("{}: {}", title, fmt::join(items, ", "))) + "\n";
}

std::string indented(const Words& lines) {
    std::string text;
    for (const std::string& line : lines) text += "  " + printable(line) + "\n";
    return text;
}

// In a campaign with a folder, the second lead of a failed run is the folder of its failure.
std::string harm_line(const Problem& problem) {
    const std::string note =
        problem.leads.size() < 2 ? "" : FailureFolder(problem.leads.back()).harm_note();
    return note.empty() ? "" : indented({note});
}

std::string seed_of(RunId run) {
    return to_text(Seeds{run.seed, run.seed});
}

// These return a line about all runs together.
std::string line_for(const scenarios::Exemption& exemption) {
    return printable(fmt::format("exempt in all runs together: {}: {}, because {}", exemption.id,
                                 exemption.what, exemption.reason)) +
           "\n";
}
std::string line_for(const scenarios::Finding& advice) {
    return printable(
               fmt::format("advice on all runs together: {}: {}", advice.id, advice.sentence)) +
           "\n";
}

// Returns a line for each reason, with the scenarios that it keeps from running.
std::string left_out_lines(const Plan& plan) {
    std::map<std::string, Words> by_reason;
    for (const scenarios::Exemption& each : plan.left_out)
        by_reason[each.reason].push_back(each.what);
    std::string text;
    for (const auto& [reason, names] : by_reason)
        text += printable(fmt::format("not applicable to {}: {}: {}", plan.raft_title,
                                      names.size() <= 3 ? fmt::format("{}", fmt::join(names, ", "))
                                                        : counted(names.size(), "scenario"),
                                      reason)) +
                "\n";
    return text;
}

}  // namespace

std::string Summary::run_name(const RunId& run) const {
    if (plan_.scenarios.size() == 1 && !plan_.is_planned_failure(run)) return seed_of(run);
    return fmt::format("{} of {}", seed_of(run), plan_.name_of_scenario(run.scenario));
}

std::string Summary::line_of(const Problem& problem, const Ending& ending) const {
    std::string what = scenarios::name_of(problem.finding.verdict);
    if (problem.runs > 0)
        what += fmt::format(" in {}, first with {}", counted(problem.runs, "run"),
                            run_name({problem.seed, *problem.scenario}));
    else if (problem.scenario)
        what += " in " + plan_.name_of_scenario(*problem.scenario);
    const bool is_said = ending.has_printed_failures && problem.runs > 0;
    return indented({is_said ? what : what + ": " + problem.finding.sentence});
}

Urgency urgency_of(const scenarios::Finding& finding) {
    const std::optional<raft::Check> check = raft::check_named(raft::check_in(finding.id));
    const bool is_seen = check == raft::Check::durability || check == raft::Check::linearizability;
    return {!is_seen, finding.verdict, finding.gravity};
}

std::string Summary::report(std::string next, const std::string& coverage) const {
    Words faults;
    for (const auto& [kind, runs] : faults_) faults.push_back(kind);
    std::string text =
        faults.empty() ? "no fault took effect\n" : list_line("faults that took effect", faults);
    text += fmt::format("operations that were answered: {}\n", total_.answered);
    Words unjudged;
    for (std::size_t i = 0; i < budgets_.size(); ++i)
        if (!is_judged(i)) unjudged.emplace_back(all_budgets()[i].name);
    if (constexpr std::size_t most = 9; unjudged.size() > most + 1) {
        unjudged[most] = fmt::format("and {} more on the campaign's page", unjudged.size() - most);
        unjudged.resize(most + 1);
    }
    if (total_.failed == 0) text += list_line("budgets with too few cases to judge", unjudged);
    for (std::size_t i = 0; i < plan_.scenarios.size(); ++i)
        for (const std::string& warning : tallies_[i].warnings)
            text += fmt::format("{}: warning, in every run: {}\n",
                                printable(plan_.scenarios[i].name), printable(warning));
    const auto order = [](const auto& each) {
        const auto& [example, first, runs] = each.second;
        return std::pair(urgency_of(example), first);
    };
    const auto worst =
        std::min_element(total_.failures.begin(), total_.failures.end(),
                         [&](const auto& a, const auto& b) { return order(a) < order(b); });
    if (next.empty() && worst != total_.failures.end())
        next = next_step_to_explain("whitewater replay " +
                                    shell_word(leads_.at(worst->second.first).back()));
    return text + exemptions() + coverage + conclusion({.next = next});
}

std::string Summary::exemptions() const {
    std::string text = exemption_counts(total_, [this](RunId run) { return run_name(run); });
    for (const scenarios::Exemption& each : judge_together().exemptions) text += line_for(each);
    return text;
}

std::string Summary::figures() const {
    const std::size_t ways = total_.failures.size();
    return fmt::format("{}, {} simulated, {} failed{}{}", counted(total_.runs, "run"),
                       rough_time(simulated_us_), total_.failed,
                       ways > 1 ? fmt::format(" in {} ways", ways) : "", ended_runs(total_));
}

// Returns a line for each of the first scenarios with one ID, and only the names of the others.
std::string Summary::lines_of(const std::vector<Problem>& alike, const Ending& ending) const {
    constexpr std::size_t most = 3;
    std::string text;
    std::size_t count = 0;
    Words others;
    for (const Problem& problem : alike) {
        if (++count <= most || !problem.scenario)
            text += line_of(problem, ending);
        else
            others.push_back(plan_.name_of_scenario(*problem.scenario));
    }
    if (others.empty()) return text;
    return text + indented({fmt::format("also in {}", fmt::join(others, ", "))});
}

// Each ID has its scenarios, and then the leads of its first run.
std::string Summary::conclusion(const Ending& ending) const {
    std::string text = coverage_and_advice(total_, [this](RunId run) { return run_name(run); });
    const std::vector<scenarios::Finding> advice = judge_together().advice;
    for (const scenarios::Finding& each : advice) text += line_for(each);
    if (!advice.empty() || !total_.advice.empty())
        text += "  advice breaks no promise of Raft, and fails only with --fail-on advice\n";
    text += left_out_lines(plan_);
    std::vector<std::vector<Problem>> groups;
    std::map<std::string, std::size_t> positions;  // in `groups`, by ID
    for (const Problem& problem : problems()) {
        // After a single run, the list would only repeat what stands right above it.
        if (ending.has_printed_failures && total_.runs == 1 && problem.runs > 0) continue;
        const auto [position, is_new] = positions.emplace(problem.finding.id, groups.size());
        (is_new ? groups.emplace_back() : groups[position->second]).push_back(problem);
    }
    for (const std::vector<Problem>& alike : groups)
        text += printable(alike.front().finding.id) + "\n" + lines_of(alike, ending) +
                harm_line(alike.front()) + indented(alike.front().leads);
    text += ending.next;
    const Verdict worst = verdict();
    const bool has_failed = worst != Verdict::passed && worst != Verdict::interrupted;
    text +=
        fmt::format("{}{}: {}", has_failed ? "FAILED  " : "", scenarios::name_of(worst), figures());
    if (plan_.left_out.empty()) return text + "\n";
    return text + fmt::format("; {} not applicable\n", counted(plan_.left_out.size(), "scenario"));
}

std::string Summary::notes_on(std::size_t scenario) const {
    return exemption_counts(tallies_[scenario], seed_of) +
           coverage_and_advice(tallies_[scenario], seed_of);
}

// Returns the case that stands for a whole scenario. Its name is the same whatever happens, so a CI
// server can show that a scenario broke, and that it was fixed.
JunitCase Summary::case_of_scenario(std::size_t index, const std::vector<Problem>& all) const {
    using enum JunitCase::Outcome;
    JunitCase test{.name = printable(plan_.scenarios[index].name), .time = times_[index]};
    for (const Problem& problem : all) {
        if (problem.scenario != index) continue;
        if (test.outcome != failed) {
            test.outcome = failed;
            test.message = printable(problem.finding.sentence);
            test.type = scenarios::name_of(problem.finding.verdict);
        }
        test.details += line_of(problem) + indented(problem.leads);
    }
    test.details += notes_on(index);
    if (test.outcome == failed) return test;

    const scenarios::Tally& tally = tallies_[index];
    test.outcome = skipped;
    if (tally.runs == 0)
        test.message = "not reached";
    else if (tally.ended > 0 && tally.passed == 0)
        test.message = "a known finding ended " + counted(tally.ended, "run");
    else if (tally.inapplicable > 0 && tally.passed == 0)
        test.message = "not applicable in " + counted(tally.inapplicable, "run");
    else if (index >= finished_)
        test.message = "unfinished after " + counted(tally.runs, "run");
    else
        test.outcome = passed;
    return test;
}

// Each problem is a case, and so is each scenario.
std::string Summary::junit() const {
    using enum JunitCase::Outcome;
    const std::vector<Problem> all = problems();
    std::vector<JunitCase> cases;
    for (const Problem& problem : all) {
        const scenarios::Finding& finding = problem.finding;
        cases.push_back({finding.id, failed, printable(finding.sentence),
                         scenarios::name_of(finding.verdict),
                         line_of(problem) + indented(problem.leads)});
        if (!problem.scenario) continue;
        cases.back().name.insert(0, printable(plan_.name_of_scenario(*problem.scenario)) + ": ");
        cases.back().details += notes_on(*problem.scenario);
    }
    for (std::size_t i = 0; i < plan_.scenarios.size(); ++i) {
        const JunitCase whole = case_of_scenario(i, all);
        cases.push_back(whole);
        const scenarios::Tally& tally = tallies_[i];
        if (tally.ended > 0 && (tally.passed > 0 || whole.outcome == failed))
            cases.push_back({whole.name + ": " + scenarios::ended_by_known, skipped,
                             "a known finding ended " + counted(tally.ended, "run")});
    }
    const scenarios::RunResult together = judge_together();
    for (const scenarios::Finding& each : together.advice)
        cases.push_back({each.id, passed, "", "", line_for(each)});
    for (const scenarios::Exemption& each : together.exemptions)
        cases.push_back({printable(each.id), skipped, line_for(each)});
    for (const scenarios::Exemption& each : plan_.left_out)
        cases.push_back({printable(each.what), skipped, "not applicable: " + each.reason});
    return junit_text(plan_.raft_name.empty() ? "whitewater" : plan_.raft_name, cases);
}

void print_summary(const std::string& text) {
    if (!has_colors(STDOUT_FILENO)) return print_wrapped(text);
    print_bytes("\n" + painted("────────────", Style::faint) + "\n");
    const std::size_t total = text.rfind('\n', text.size() - 2) + 1;
    print_wrapped(text.substr(0, total) + (total == 0 ? "" : "\n") + text.substr(total));
}

std::string ended_runs(const scenarios::Tally& tally) {
    return (tally.ended == 0 ? "" : fmt::format(", {} ended by a known finding", tally.ended)) +
           (tally.inapplicable == 0 ? "" : fmt::format(", {} not applicable", tally.inapplicable));
}

int report_nothing_applicable(const SimulationOptions& options, const std::string& junit_file) {
    const Plan plan = plan_of(options, {});
    print_wrapped(Summary(plan).conclusion());
    return Summary(plan).finish(junit_file);
}

}  // namespace whitewater::tools
