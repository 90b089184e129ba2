// Chooses an example for each cause, and reads from its shrunk run what the failure needs.
#include "scenarios/campaign/summarize/causes.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <ranges>
#include <set>

#include "scenarios/host/load.hpp"
#include "scenarios/triage/causes/grouping.hpp"
#include "scenarios/verdict/findings/findings.hpp"

namespace whitewater::campaign {

using scenarios::FailedRun;
using scenarios::Ingredients;
using scenarios::RunList;

namespace {

// Returns the finding that names a cause. Its example may repeat only a get, while the shrunk run
// repeats a put. The summary explains the shrunk run, so its title must be "duplicate write".
scenarios::Finding finding_for_title(const FoundCause& found) {
    const scenarios::Finding& original = found.example->finding;
    if (original.subcase != scenarios::Subcase::logged_read) return original;
    if (const auto trace = host::load_trace(found.folder.file(failure_files::shrunk_trace)))
        for (const scenarios::Finding& shrunk : scenarios::findings_of(trace.value()))
            if (shrunk.id == original.id && shrunk.subcase != original.subcase) return shrunk;
    return original;
}

std::vector<scenarios::RunList> runs_of(const std::vector<FoundCause>& causes) {
    std::vector<scenarios::RunList> groups;
    for (const FoundCause& found : causes) groups.push_back(found.runs);
    return groups;
}

// Returns the runs that match no expected bug, and those that do. Such a bug's example isn't
// shrunk, so its group would otherwise take all runs with its symptom, and hide a new bug.
std::array<RunList, 2> unexpected_and_expected(const RunList& runs, const Summary& summary) {
    std::array<RunList, 2> lists;
    for (const FailedRun* run : runs)
        lists[summary.expected_bugs_of(*run).empty() ? 0 : 1].push_back(run);
    return lists;
}

// Returns the failed runs, sorted by how well each would serve as the example of its cause.
RunList best_examples_first(const Summary& summary, const scenarios::FailureClassifier& classifier,
                            ExamplePreference prefer) {
    const auto rank = [&](const FailedRun* run) {
        const bool is_saved = prefer == ExamplePreference::saved && !run->folder.empty() &&
                              FailureFolder(run->folder).has(".");
        // Each shard has saved its own first run with this ID. Prefer the first of all, so that
        // `merge` names the example that a single machine would.
        const bool is_first = is_saved && summary.is_first(*run);
        // The smallest rank is the best, hence the negations. The run's ID breaks ties.
        return std::tuple(run->is_later(), !classifier.blames_upgrade(*run), !is_first, !is_saved,
                          urgency_of(run->finding), run->pattern.events, run->run);
    };
    std::multimap<decltype(rank(nullptr)), const FailedRun*> ranked;
    for (const FailedRun* run : summary.failed_runs()) ranked.emplace(rank(run), run);
    return {std::from_range, std::views::values(ranked)};
}

// Names the expected bugs for which an example wasn't shrunk, and says how to shrink it anyway.
void add_expected_bugs(const FoundCause& found, const Summary& summary, ListedFailure& entry) {
    if (found.folder.has(failure_files::shrunk)) return;
    entry.resembles = summary.expected_bugs_of(*found.example);
    if (entry.resembles.empty() || entry.folder.empty()) return;
    entry.notes.emplace_back("It matches a listed bug, so it wasn't shrunk. To shrink it, run");
    entry.notes.push_back("whitewater shrink " + shell_word(entry.folder) +
                          summary.plan().raft_option);
}

// Adds the runs that deserve a link besides the example, which is the most harmful one.
void add_related_runs(const FoundCause& found, const Summary& summary, ListedFailure& entry) {
    RunList runs = found.runs;
    std::ranges::stable_sort(runs, {}, &FailedRun::run);
    for (const FailedRun* failed : runs) {
        const bool is_first = failed == runs.front();
        const bool is_shrunk = !failed->folder.empty() && failed->folder != entry.folder &&
                               FailureFolder(failed->folder).has(failure_files::shrunk);
        if (failed != found.example && (is_first || is_shrunk))
            entry.related.push_back({summary.run_name(failed->run), failed->finding.id,
                                     failed->command, is_shrunk ? failed->folder : "", is_first});
    }
}

}  // namespace

std::optional<Ingredients> shrunk_ingredients(const FailureFolder& folder,
                                              const std::optional<std::string>& symptom) {
    if (!folder.has(failure_files::shrunk)) return std::nullopt;
    const Result<sim::Trace> trace = host::load_trace(folder.file(failure_files::shrunk_trace));
    if (!trace) return std::nullopt;
    const Result<scenarios::Scenario> scenario = scenarios::parse(trace->scenario, "");
    for (const scenarios::Finding& first : scenarios::findings_of(*trace)) {
        if (!scenario || (symptom && first.id != *symptom)) continue;
        Ingredients ingredients = ingredients_of(*trace, first);
        ingredients.merge(ingredients_of(scenario->setup, /*guest=*/nullptr));
        return ingredients;
    }
    return std::nullopt;
}

// Groups the failed runs by cause. group_by_cause() takes the first run of a group as its example,
// and asks for that one's shrunk run to learn which faults and features the cause needs.
std::vector<FoundCause> causes_in(Summary& summary, const ExampleFolder& folder_of,
                                  const scenarios::FailureClassifier& classifier,
                                  ExamplePreference prefer) {
    const RunList runs = best_examples_first(summary, classifier, prefer);

    std::map<const FailedRun*, FailureFolder> folders;
    const auto shrink = [&](const FailedRun& run) {
        const FailureFolder& folder = folders.emplace(&run, folder_of(run)).first->second;
        return shrunk_ingredients(folder, run.pattern.symptom);
    };
    std::vector<FoundCause> causes;
    for (const RunList& alike : unexpected_and_expected(runs, summary))
        for (scenarios::CauseGroup& group : scenarios::group_by_cause(alike, shrink)) {
            // The cause's rate is measured against the runs of all random scenarios.
            for (std::size_t i = 0; i < summary.plan().scenarios.size(); ++i)
                if (summary.plan().is_all_drawn(i)) group.cause.rate.total += summary.tally(i).runs;
            // group_by_cause() has called `shrink` for each example, so `folders` has it.
            causes.push_back({group, folders.at(group.example)});
        }
    const std::vector<scenarios::RunList> later = later_failures_of(runs_of(causes));
    for (auto&& [found, its_later] : std::views::zip(causes, later))
        for (const FailedRun* failed : its_later) found.cause.later.merge(ids_of(*failed));
    return causes;
}

void add_other_ids(std::set<std::string> ids, ListedFailure& entry) {
    ids.erase(entry.finding.id);
    entry.other_ids.assign_range(ids);
}

// Returns an entry of the summary for each cause, with what the folder of its example has.
std::vector<ListedFailure> listed_causes(const std::vector<FoundCause>& causes,
                                         const Summary& summary) {
    std::vector<ListedFailure> entries;
    for (const FoundCause& found : causes) {
        ListedFailure& entry = entries.emplace_back(summary.entry_for(*found.example, found.runs));
        entry.finding = finding_for_title(found);
        // Name the folder only if the run was saved. After `merge`, the example may be a run that
        // no shard has chosen as one.
        if (found.folder.has(".") || summary.is_first(*found.example))
            entry.folder = found.folder.path();
        entry.harm = found.folder.harm_note();
        entry.first_difference = found.folder.text_of(failure_files::difference);
        entry.upgrade = upgrade_verdict_in(found.folder);
        entry.needs = scenarios::main_ingredient_phrases(found.cause.needs);
        // The example is the most harmful run, so the others may have ended before that harm.
        std::uint64_t as_far = 0;
        for (const FailedRun* failed : found.runs) {
            if (!ids_of(*failed).contains(entry.finding.id)) continue;
            as_far += failed->count;
            if (!failed->is_later()) entry.runs_as_far += failed->count;
        }
        if (as_far < entry.runs)
            entry.notes.push_back(
                fmt::format("{} of these runs went as far as {}", as_far, entry.finding.id));
        add_expected_bugs(found, summary, entry);
        add_related_runs(found, summary, entry);
    }
    add_later_failures(runs_of(causes), entries);
    return entries;
}

namespace {

// Returns the most urgent of the later failures if it is a harm, and worse than `own`; else null.
const FailedRun* worse_harm_in(const RunList& later, const scenarios::Finding& own) {
    const FailedRun* worst = nullptr;
    for (const FailedRun* failed : later)
        if (gravity_of(failed->finding) == "harm" &&
            urgency_of(failed->finding) < urgency_of(worst == nullptr ? own : worst->finding))
            worst = failed;
    return worst;
}

}  // namespace

// Adds to each entry the IDs and the worst harm that came after its failures in the same runs.
// REQUIRES: `groups[i]` has the failed runs of `entries[i]`.
void add_later_failures(const std::vector<RunList>& groups, std::vector<ListedFailure>& entries) {
    std::map<const FailedRun*, std::string> folders;  // of each later failure's entry
    for (std::size_t i = 0; i < groups.size(); ++i)
        for (const FailedRun* failed : groups[i]) {
            if (!failed->is_later()) continue;
            entries[i].later_runs += failed->count;
            folders[failed] = entries[i].folder;
        }
    const std::vector<RunList> lists = later_failures_of(groups);
    for (std::size_t i = 0; i < lists.size(); ++i) {
        ListedFailure& entry = entries[i];
        RunList later = lists[i];
        std::set<std::string> ids;
        for (const FailedRun* failed : later) ids.merge(ids_of(*failed));
        ids.erase(entry.finding.id);
        for (const std::string& listed : entry.other_ids) ids.erase(listed);
        entry.later_ids.assign_range(ids);

        const FailedRun* worst = worse_harm_in(later, entry.finding);
        if (worst == nullptr) continue;
        std::erase_if(later,
                      [worst](auto* failed) { return failed->finding.id != worst->finding.id; });
        entry.later_harm = {worst->finding, count_of(later), folders.at(worst)};
    }
}

}  // namespace whitewater::campaign
