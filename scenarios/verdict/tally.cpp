// Adds runs to their groups, and lets runs pass whose failures don't count.
#include "scenarios/verdict/tally.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "scenarios/verdict/judge.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

// Adds a run to the group. Returns true if it has the lowest seed so far, and so becomes the
// example.
template <class Example>
bool join(Group<Example>& group, const Example& example, RunId run) {
    if (group.runs++ > 0 && group.first <= run) return false;
    group = {example, run, group.runs};
    return true;
}

void excuse(RunResult& result, raft::FindingFact fact) {
    const Finding& first = result.findings.front();
    const std::string id(row_for(first.id, fact)->exemption);
    result.exemptions.push_back({id, first.id, first.sentence});
    result.findings.clear();
    result.verdict = Verdict::passed;
}

// Adds a run's statistics to the tally. Its requested features count only if it passed, because a
// run that ended early may not have had time for them.
void add_figures(const RunResult& result, Tally& tally) {
    const RunFigures& figures = result.figures;
    tally.operations += figures.operations;
    tally.answered += figures.answered;
    tally.committed += figures.committed;
    if (figures.checked)
        tally.checked = tally.checked.value_or(raft::CheckSet{}) | *figures.checked;
    tally.worked.insert_range(figures.worked);
    tally.omitted.insert_range(figures.omitted);
    if (result.verdict != Verdict::passed) return;
    for (const std::string& feature : figures.asked) {
        ++tally.asked[feature].runs;
        tally.asked[feature].fairness += figures.fairness;
    }
}

// Returns the indented lines that say which findings a known one led to, and how many runs it
// ended.
std::string consequence_lines(const std::map<std::string, Group<Exemption>>& groups,
                              const std::function<std::string(RunId)>& name_of) {
    std::string text;
    std::vector<std::string> findings;
    // The lowest run in which the known finding led to another; nullopt if it only ended runs.
    std::optional<RunId> first;
    for (const Group<Exemption>& group : std::views::values(groups)) {
        if (group.example.is(ExemptionKind::rest_of_run)) {
            text += printable(fmt::format("  it ended {}, first with {}",
                                          counted(group.runs, "run"), name_of(group.first))) +
                    "\n";
            continue;
        }
        findings.push_back(fmt::format("{} in {}", group.example.what, counted(group.runs, "run")));
        first = std::min(first.value_or(group.first), group.first);
    }
    if (!first) return text;
    return printable(fmt::format("  it led to other findings, first with {}: {}", name_of(*first),
                                 fmt::join(findings, ", "))) +
           "\n" + text;
}

bool is_alike(const Group<Exemption>& a, const Group<Exemption>& b) {
    return a.runs == b.runs && a.first == b.first && a.example.reason == b.example.reason &&
           !a.example.is(ExemptionKind::known);
}

}  // namespace

// Counts a run in the totals of a search, and groups its exemptions, advice, and failure by their
// IDs. Returns true if the run failed, and has the lowest seed so far among those with its ID.
bool Tally::add(const RunResult& result, std::size_t scenario) {
    const RunId run{result.seed, scenario};
    // merge_warnings() keeps what all runs share, so the first run provides the start.
    if (runs++ == 0) warnings = result.warnings;
    merge_warnings(result.warnings, warnings);
    // A group counts runs, so an exemption that a run has twice joins it once. `under` names the
    // known finding of which an exemption is a consequence.
    std::set<std::string> joined;
    for (const Exemption& exemption : result.exemptions) {
        if (!joined.insert(exemption.id + exemption.under).second) continue;
        auto& groups = exemption.under.empty() ? exemptions : consequences[exemption.under];
        join(groups[exemption.id], exemption, run);
    }
    for (const Finding& finding : result.advice()) join(advice[finding.id], finding, run);
    add_figures(result, *this);
    if (is_inconclusive(result)) {
        ++(was_ended_by_known(result) ? ended : inapplicable);
        return false;
    }
    if (result.verdict == Verdict::passed) {
        // A run that passes only because it is exempt has tested nothing, so it isn't counted.
        if (find_exemption(result.exemptions, ExemptionKind::vacuous_run) == nullptr &&
            find_exemption(result.exemptions, ExemptionKind::inapplicable_scenario) == nullptr)
            ++passed;
        return false;
    }
    const Finding& finding = result.findings.front();
    // `worst` groups the failures of the highest rank so far. A worse one starts a new group, and
    // one of the same rank joins it.
    if (failed++ == 0 || outranks(finding, worst.example)) worst = {};
    if (worst.runs == 0 || !outranks(worst.example, finding)) join(worst, finding, run);
    return join(failures[finding.id], finding, run);
}

const Group<Exemption>* Tally::exempt(ExemptionKind kind, std::string_view subject) const {
    const auto found = exemptions.find(id_of(kind, subject));
    return found == exemptions.end() ? nullptr : &found->second;
}

// Returns the summary's lines about what didn't count: for each exemption, how many runs had it,
// the first of those, and why. Exemptions with the same reason, count, and first run share a line.
std::string exemption_counts(const Tally& tally, const std::function<std::string(RunId)>& name_of) {
    std::string text;
    std::set<std::string> printed;
    for (const auto& [id, group] : tally.exemptions) {
        if (printed.contains(id)) continue;
        std::vector<std::string> ids;
        for (const auto& [other_id, other_group] : tally.exemptions)
            if (other_id == id || is_alike(other_group, group)) ids.push_back(other_id);
        printed.insert_range(ids);
        const Exemption& first = group.example;
        text += printable(fmt::format("exempt in {} of {} runs: {}, first with {}{}, because {}",
                                      group.runs, tally.runs, fmt::join(ids, ", "),
                                      name_of(group.first), ids.size() > 1 ? "" : ": " + first.what,
                                      first.reason)) +
                "\n";
        if (!first.remedy.empty()) text += printable("  to check that, " + first.remedy) + "\n";
        if (const auto led_to = tally.consequences.find(id); led_to != tally.consequences.end())
            text += consequence_lines(led_to->second, name_of);
    }
    return text;
}

void excuse_expected(const Scenario& scenario, RunResult& result) {
    if (!scenario.setup.must || result.verdict == Verdict::passed || is_inconclusive(result))
        return;
    const MustResult shown = judge_must(scenario, result);
    if (shown == MustResult::unexpected) return;
    excuse(result, shown == MustResult::expected ? raft::FindingFact::expected
                                                 : raft::FindingFact::alternative);
}

void excuse_vacuous(RunResult& result) {
    if (result.verdict == Verdict::vacuous && !was_ended_by_known(result))
        excuse(result, raft::FindingFact::vacuous_in_search);
}

}  // namespace whitewater::scenarios
