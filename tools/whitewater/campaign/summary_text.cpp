// Describes the summary of a campaign for people and for CI servers.
#include <fmt/ranges.h>

#include "sim/base/printable.hpp"
#include "tools/whitewater/campaign/summary.hpp"
#include "tools/whitewater/report/junit.hpp"
#include "tools/whitewater/support/text_lines.hpp"

namespace whitewater::tools {

using scenarios::budgets;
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

}  // namespace

std::string Summary::name_of(const RunId& run) const {
    if (plan_.scenarios.size() == 1 && !plan_.is_planned_failure(run))
        return fmt::format("seed {}", run.seed);
    return fmt::format("seed {} of {}", run.seed, plan_.name_of_scenario(run));
}

std::string Summary::details_of(const Problem& problem) const {
    const char* verdict = scenarios::name_of(problem.verdict);
    if (problem.runs == 0) return fmt::format("  {}: {}\n", verdict, printable(problem.sentence));
    return fmt::format("  {} in {}, first with {}: {}\n  {}\n", verdict,
                       counted(problem.runs, "run"), printable(name_of(problem.first)),
                       printable(problem.sentence), printable(problem.folder));
}

// Says what the runs have tested, and what never happened.
std::string Summary::coverage() const {
    std::string text =
        faults_.empty() ? "no fault took effect\n" : list_line("faults that took effect", faults_);
    text += fmt::format("operations that were answered: {}\n", answered_);
    if (!plan_.options.known.empty()) text += fmt::format("runs with known findings: {}\n", known_);
    std::vector<std::string_view> unjudged;
    for (std::size_t i = 0; i < budgets.size(); ++i)
        if (!is_judged(budgets_[i])) unjudged.push_back(budgets[i].name);
    if (failures_.empty()) text += list_line("budgets with too few cases to judge", unjudged);
    for (std::size_t i = 0; i < scenarios_.size(); ++i) {
        const OfScenario& scenario = scenarios_[i];
        const std::string name = printable(plan_.scenarios[i].name);
        if (scenario.vacuous > 0 && scenario.vacuous < scenario.runs)
            text += fmt::format("{}: {} of {} runs were vacuous, first seed {}: {}\n", name,
                                scenario.vacuous, scenario.runs, scenario.first_vacuous->run.seed,
                                printable(scenario.first_vacuous->signature));
        for (const std::string& warning : scenario.warnings)
            text += fmt::format("{}: warning, in every run: {}\n", name, printable(warning));
    }
    return text;
}

std::string Summary::figures() const {
    const std::string ways =
        failures_.size() > 1 ? fmt::format(" in {} ways", failures_.size()) : "";
    return fmt::format("{}, {} simulated, {} failed{}", counted(runs_, "run"),
                       rough_time(simulated_us_), failed_, ways);
}

std::string Summary::report() const {
    std::string text = coverage();
    for (const Problem& problem : problems())
        text += fmt::format("{}\n{}", printable(problem.signature), details_of(problem));
    const Verdict worst = verdict();
    const bool has_failed = worst != Verdict::passed && worst != Verdict::interrupted;
    return text + fmt::format("{}{}: {}\n", has_failed ? "FAILED  " : "", scenarios::name_of(worst),
                              figures());
}

// Each problem is a test case, and so is each scenario that has passed.
void Summary::write_junit(const std::string& file) const {
    JunitReport junit(plan_.raft);
    for (std::size_t i = 0; i < scenarios_.size(); ++i)
        if (scenarios_[i].failed == 0 && scenarios_[i].vacuous < scenarios_[i].runs)
            junit.add(plan_.scenarios[i].name, {});
    for (const Problem& problem : problems())
        junit.add(problem.signature, {{problem.verdict, problem.signature, details_of(problem)}});
    junit.write(file);
}

}  // namespace whitewater::tools
