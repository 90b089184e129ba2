// Builds the summary of a campaign: its failures, and a few lines on what the runs didn't check or
// try.
#include <fmt/ranges.h>

#include <algorithm>

#include "scenarios/campaign/plan/reproduction.hpp"
#include "scenarios/campaign/summarize/causes.hpp"
#include "scenarios/campaign/summarize/summary.hpp"
#include "scenarios/campaign/summarize/upstream_bugs.hpp"
#include "scenarios/report/markdown/course_lab.hpp"
#include "sim/base/text.hpp"

namespace whitewater::campaign {

using scenarios::FailedRun;
using scenarios::RunList;

namespace {

using scenarios::ExemptionKind;

// Returns true if the IDs are equal, or belong to the same rule of Raft. For example, committing
// too early is advice if no later leader could lack the entry, and a failure if one could. Both
// show the same mistake. Two IDs of "recovery" or "budget" are unrelated.
bool is_same_rule(const std::string& id, const std::string& other) {
    const std::optional<raft::Check> check = scenarios::finding_kind(id).check;
    return id == other || (check && scenarios::finding_kind(other).is(*check));
}

void add_advice_on_same_rule(const scenarios::Tally& tally, ListedFailure& failure) {
    for (const auto& advice : tally.advice) {
        const auto is_same = [&](const auto& id) { return is_same_rule(id, advice.first); };
        if (is_same(failure.finding.id) || std::ranges::any_of(failure.other_ids, is_same))
            failure.advice.push_back(advice.first);
    }
}

// Returns the summary's entry for `word`, a value of --known. Its sentence says what the tolerated
// failure has led to, since those findings were excused with it.
ListedFailure entry_for_known_id(const scenarios::Tally& tally, const std::string& word) {
    ListedFailure known{ListedFailure::Status::known};
    known.finding = {.kind = scenarios::finding_kind(word), .id = word};
    std::string& sentence = known.finding.sentence;
    sentence = "It doesn't fail the test, because --known names it.";
    const auto found = tally.consequences.find(id_of(ExemptionKind::known, word));
    if (found == tally.consequences.end()) return known;
    for (const auto& [id, group] : found->second) {
        const std::string runs = counted(group.runs, "run");
        if (group.example.is(ExemptionKind::rest_of_run)) {
            sentence += fmt::format(" It ended {}.", runs);
        } else {
            known.other_ids.push_back(group.example.what);
            sentence += fmt::format(" It led to {} in {}.", group.example.what, runs);
        }
    }
    return known;
}

// Adds a line if some runs have passed despite such an event, which `what` describes.
void add_allowed(const scenarios::Tally& tally, ExemptionKind kind, std::string_view what,
                 std::vector<std::string>& notes) {
    if (const auto* group = tally.exempt(kind))
        notes.push_back(fmt::format("{} in {}, which is allowed; first {}", what,
                                    counted(group->runs, "run"), group->example.what));
}

// Adds a problem to the entry with its ID if both concern scenarios, and else as a new entry.
void add_to_its_entry(const ListedFailure& problem, std::vector<ListedFailure>& entries) {
    for (ListedFailure& entry : entries) {
        if (entry.finding.id != problem.finding.id || problem.scenario.empty()) continue;
        entry.other_scenarios.push_back(problem.scenario);
        entry.by_scenario[problem.scenario] = {problem.finding.sentence, problem.runs,
                                               problem.example_words(), problem.command};
        return;
    }
    entries.push_back(problem);
}

// Returns the commands for the worst failure that has a folder. After a fix, its seed may pass only
// because the timing has changed, but a replay of the folder also tries other seeds.
std::string commands_for_worst(const std::vector<ListedFailure>& failures, const Plan& plan) {
    for (const ListedFailure& failure : once_for_each_run(failures))
        // A kept failure has no first run, and its own entry shows the command.
        if (failure.fails() && !failure.folder.empty() && !failure.first_run.empty())
            return fmt::format(
                "reproduce with\n  {}\nafter a fix, check that it is gone with\n"
                "  whitewater replay {}\n",
                printable(failure.command),
                printable(shell_word(failure.folder) + plan.raft_option));
    return {};
}

}  // namespace

std::string title_of_plan(const Plan& plan) {
    std::string subject = plan.scenarios.size() == 1 ? plan.scenarios.front().name
                                                     : counted(plan.scenarios.size(), "scenario");
    subject.erase(0, subject.rfind('/') + 1);  // a long path would push the failures down
    if (plan.is_swarm)
        subject = plan.is_all_drawn(0) ? "random scenarios" : subject + " with random faults";
    return fmt::format("{}: {}{}", scenarios::name_for_people(plan.raft), subject,
                       plan.seeds ? ", " + to_text(*plan.seeds) : "");
}

ListedFailure Summary::entry_for(const FailedRun& example, const RunList& runs) const {
    ListedFailure entry{.finding = example.finding,
                        .runs = count_of(runs),
                        .first_run = run_name(example.run),
                        .command = example.command,
                        .scenario = plan_.name_of_scenario(example.run.scenario)};
    std::set<std::string> ids;
    std::map<std::size_t, RunList> by_scenario;
    for (const FailedRun* failed : runs) {
        ids.merge(ids_of(*failed));
        by_scenario[failed->run.scenario].push_back(failed);
        if (failed->run < example.run) entry.may_have_earlier_run = true;
    }
    add_other_ids(ids, entry);
    if (by_scenario.size() == 1) return entry;
    for (const auto& [scenario, its_runs] : by_scenario) {
        const std::string name = plan_.name_of_scenario(scenario);
        if (scenario != example.run.scenario) entry.other_scenarios.push_back(name);
        const FailedRun& first =
            **std::ranges::min_element(its_runs, [](auto* a, auto* b) { return a->run < b->run; });
        entry.by_scenario[name] = {first.finding.sentence, count_of(its_runs),
                                   "first with " + run_name(first.run), first.command};
        if (scenario == example.run.scenario)
            entry.by_scenario[name] = {example.finding.sentence, count_of(its_runs),
                                       entry.example_words(), example.command};
    }
    return entry;
}

std::vector<ListedFailure> Summary::failures_of_runs() const {
    if (causes_) return *causes_;
    RunList runs = failed_runs();
    runs.append_range(kept_runs_.all());
    std::ranges::stable_sort(runs, [](auto* a, auto* b) { return a->run < b->run; });
    std::vector<RunList> groups;                   // in the order of their first runs
    std::map<std::string, std::size_t> positions;  // in `groups`, by ID
    for (const FailedRun* failed : runs) {
        const auto [position, is_first] = positions.emplace(failed->finding.id, groups.size());
        if (is_first) groups.emplace_back();
        groups[position->second].push_back(failed);
    }
    std::vector<ListedFailure> entries;
    for (const RunList& group : groups) {
        const FailedRun& first = *group.front();
        ListedFailure& entry = entries.emplace_back(entry_for(first, group));
        entry.folder = first.folder;
        if (!first.folder.empty()) entry.harm = FailureFolder(first.folder).harm_note();
        if (const auto found = upgrades_.find({first.run, first.finding.id});
            found != upgrades_.end())
            entry.upgrade = found->second;
    }
    add_later_failures(groups, entries);
    return entries;
}

// Returns the entries of the summary, the worst first: the failures, and those that --known
// tolerates. A failure gets the advice that shows the same mistake, the known bugs that it
// resembles, and hints for a student. While the search runs, what only all runs can show is left
// out.
std::vector<ListedFailure> Summary::failures(Stage stage) const {
    std::vector<ListedFailure> entries = failures_of_runs();
    if (stage == Stage::ended)
        for (const ListedFailure& problem : problems()) add_to_its_entry(problem, entries);
    for (ListedFailure& failure : entries) {
        read_shrunk_hint(failure);
        add_advice_on_same_rule(total_, failure);
        if (!failure.is_of_bug_list && failure.resembles.empty())
            failure.resembles = similar_upstream_bugs(plan_.raft_name, failure);
        if (const auto last_finished = plan_.declared.lab_part)
            failure.notes.append_range(scenarios::notes_for_student(
                *last_finished, failure.finding.id, failure.needs, failure.first_run));
    }
    for (const auto& [id, group] : total_.exemptions) {
        if (!group.example.is(ExemptionKind::known)) continue;
        entries.push_back(entry_for_known_id(total_, group.example.known_word()));
        entries.back().runs = group.runs;
        entries.back().first_run = run_name(group.first);
        entries.back().command = command_to_repeat(plan_, group.first);
    }
    // These values of --known have excused a finding about all runs, so they have no first run.
    if (stage == Stage::ended)
        for (const std::string& word : judge_whole_campaign().known_words())
            entries.push_back(entry_for_known_id(total_, word));
    return worst_first(std::move(entries));
}

// Adds what doesn't fail the campaign: the advice, the checks that were relaxed, and the scenarios
// that the Raft can't run.
void Summary::add_remarks(Digest& digest, Stage stage) const {
    const auto add_exemption = [&digest](const scenarios::Exemption& exemption, std::uint64_t runs,
                                         const std::string& first_run) {
        if (exemption.is(ExemptionKind::known)) return;  // listed as a known failure instead
        const std::string remedy =
            exemption.remedy.empty() ? "" : "; to check that, " + exemption.remedy;
        digest.exemptions.push_back({exemption.id,
                                     exemption.what + ", because " + exemption.reason + remedy,
                                     runs, first_run});
    };
    for (const auto& [id, group] : total_.advice)
        digest.advice.push_back({id, group.example.sentence, group.runs, run_name(group.first),
                                 command_to_repeat(plan_, group.first)});
    for (const auto& [id, group] : total_.exemptions)
        add_exemption(group.example, group.runs, run_name(group.first));
    // The remarks on all runs together have no number of runs, and no first run.
    const scenarios::RunResult together =
        stage == Stage::ended ? judge_whole_campaign() : scenarios::RunResult();
    for (const scenarios::Finding& finding : together.advice())
        digest.advice.push_back({finding.id, finding.sentence});
    for (const scenarios::Exemption& exemption : together.exemptions)
        add_exemption(exemption, 0, "");
    for (const scenarios::Exemption& left_out : plan_.left_out)
        digest.not_applicable.push_back({left_out.what, left_out.reason});
}

// Returns a line for each of the user's scenarios that only its runs have shown not to be
// applicable.
std::vector<std::string> Summary::lines_for_inapplicable_runs() const {
    std::vector<std::string> lines;
    for (const auto& [scenario, sentence] : why_inapplicable_) {
        const std::string name = plan_.name_of_scenario(scenario);
        if (tallies_[scenario].inapplicable == tallies_[scenario].runs && !name.starts_with('@'))
            lines.push_back(printable(fmt::format("{}: {}", name, sentence)));
    }
    return lines;
}

// Adds short notes on what the user may want to change: scenarios that didn't run, and warnings.
// The summary has to stay short, so it names only a few.
void Summary::add_notes(Digest& digest) const {
    if (is_search_ && faults_.empty()) digest.notes.emplace_back("no fault took effect");
    for (const std::string& note : plan_.upgrade_notes) digest.notes.push_back(printable(note));
    // Much of the library doesn't apply to a given Raft, and needs no remark. But the user can
    // change their own files, and if no scenario applies, there is no other result.
    constexpr std::size_t most_left_out = 3;
    std::size_t named = 0;
    for (const scenarios::Exemption& scenario : plan_.left_out) {
        const bool is_only_result = plan_.scenarios.empty() && named == 0;
        const bool is_of_library = scenario.what.starts_with('@');
        if (named == most_left_out || (is_of_library && !is_only_result)) continue;
        digest.notes.push_back(plan_.line_for_left_out(scenario));
        ++named;
    }
    digest.notes.append_range(lines_for_inapplicable_runs());
    std::vector<std::string> scenario_warnings;  // of several, only their number is shown
    for (const scenarios::RunWarning& warning : warnings())
        (warning.is_from_adapter ? digest.notes : scenario_warnings).push_back(warning.text);
    if (scenario_warnings.size() == 1) digest.notes.push_back(scenario_warnings.front());
    if (scenario_warnings.size() > 1)
        digest.notes.push_back(counted(scenario_warnings.size(), "warning") +
                               "; --verbose lists them");
    add_allowed(total_, ExemptionKind::halt_after_damage, "a server with corrupt files halted",
                digest.notes);
    add_allowed(total_, ExemptionKind::lost_writes, "quorum-loss recovery lost writes",
                digest.notes);
}

Digest Summary::digest(Stage stage) const {
    Digest digest{.title = title_of_plan(plan_),
                  .failures = failures(stage),
                  .untried = untried(),
                  .details = details(),
                  .verdict = verdict(),
                  .totals = figures(),
                  .raft_name = plan_.raft_name,
                  .runs = total_.runs,
                  .failed = total_.failed};
    if (!plan_.left_out.empty())
        digest.totals += "; " + counted(plan_.left_out.size(), "scenario") + " not applicable";
    for (std::size_t i = 0; i < raft::check_count; ++i)
        if (total_.checked && total_.checked->test(i))
            digest.checked.emplace_back(raft::check_names()[i]);
    for (std::size_t i = 0; i < plan_.scenarios.size(); ++i)
        digest.by_scenario.push_back(listed_scenario(i));
    add_remarks(digest, stage);
    add_notes(digest);
    digest.next = commands_for_worst(digest.failures, plan_);
    return digest;
}

Digest Summary::without_printed(Digest digest) const {
    digest.title.clear();
    for (const std::string& printed : texts_of(warnings())) std::erase(digest.notes, printed);
    for (const std::string& printed : lines_for_inapplicable_runs())
        std::erase(digest.notes, printed);
    const auto is_printed = [](const ListedFailure& failure) {
        return failure.fails() && failure.runs > 0;
    };
    // After a single run, the list would only repeat what stands right above it.
    if (total_.runs == 1) std::erase_if(digest.failures, is_printed);
    for (ListedFailure& failure : digest.failures) failure.was_printed = is_printed(failure);
    return digest;
}

// Chooses which of the features that no run has tried a summary names.

// Returns true if the summary should name every feature that no run has tried. A search should try
// all that the Raft can do, and so should a library such as @standard. But the author of one
// scenario about elections knows that it takes no snapshot.
bool Summary::should_try_everything() const {
    constexpr std::size_t few = 10;
    return is_search_ || plan_.scenarios.size() + plan_.left_out.size() > few;
}

// Returns true if the scenarios have asked for the feature. A request doesn't count if the
// scenario's own faults may spoil it, as when it isolates n2 and then transfers the leadership to
// n2.
bool Summary::is_meant_to_try(const std::string& feature) const {
    if (feature == "snapshots" && plan_.asks_for_snapshots) return true;
    const auto requests = total_.asked.find(feature);
    return requests != total_.asked.end() && requests->second.fairness > 0;
}

// Returns the features that the runs should have exercised, but never did, so that a pass doesn't
// seem to cover them.
std::vector<UntriedFeature> Summary::untried() const {
    // A blatant bug that ends each run early also keeps it from taking a snapshot. And a search
    // that has stopped at its first failure wasn't meant to be complete.
    if (total_.passed == 0 || (plan_.ends_at_failure && total_.failed > 0)) return {};

    const bool is_ours = plan_.raft.empty();
    // With our own Raft, only a sample of the runs notes which features have worked.
    const FeatureEvidence evidence{.tally = total_,
                                   .is_ours = is_ours,
                                   .is_swarm = plan_.is_swarm || plan_.is_all_drawn(0),
                                   .watched = is_ours ? sampled_runs_ : total_.runs};
    std::vector<UntriedFeature> features = untried_features(plan_.declared, evidence);
    if (!should_try_everything())
        std::erase_if(features,
                      [this](const auto& feature) { return !is_meant_to_try(feature.id); });
    // The build takes only the student's package raft, so even a syntax error in kvraft passes.
    if (plan_.declared.lab_part)
        features.insert(features.begin(),
                        {"other_labs", "the other labs",
                         "only your Raft was tested, not kvraft or any other lab; test "
                         "those with the course's 'go test'"});
    return features;
}

}  // namespace whitewater::campaign
