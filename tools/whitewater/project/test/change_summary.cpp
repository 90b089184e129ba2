// Groups the failures that aren't new by their IDs, and counts the runs that a change has altered.
#include "tools/whitewater/project/test/change_summary.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "scenarios/campaign/plan/reproduction.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "tools/whitewater/summary/digest_forms.hpp"

namespace whitewater::tools {

using scenarios::Attribution;
using scenarios::ChangedRunCount;
using scenarios::Suspect;
using scenarios::SuspectedFailure;

// Names the scenario in the entry of a failed step. The ID of such a failure has only a hash of the
// step, which tells a reader nothing.
void ChangeSummary::add_scenario_file(const scenarios::RunId& run,
                                      campaign::ListedFailure& entry) const {
    const campaign::Plan& plan = summary_.plan();
    if (is_about_steps(entry.finding) && !plan.is_all_drawn(run.scenario))
        entry.scenario_files.insert(plan.name_of_scenario(run.scenario));
}

// Marks the entry as new, and puts the evidence from the comparison with the base before its other
// notes. A failure that needed no comparison gets no such note.
void ChangeSummary::explain_new(const scenarios::FailedRun& example,
                                campaign::ListedFailure& entry) const {
    entry.status = campaign::ListedFailure::Status::is_new;
    if (plan_.options.base) add_scenario_file(example.run, entry);
    const std::string& symptom = example.pattern.symptom;
    const auto compared = classifier_.compared().find({example.run, symptom});
    if (compared == classifier_.compared().end()) return;
    const Suspect& suspect = compared->second.suspect;
    const std::string opening = suspect.is_consequence ? "It leads to " + suspect.id + ". " : "";
    std::vector<std::string> notes{opening +
                                   evidence_for(suspect, "the change", plan_.name_of_base())};
    // Say a fix lets a leader accept writes again, and those writes now meet an old race.
    const auto is_old_one_like_it = [&suspect](const auto& keyed) {
        const Suspect& other = keyed.second.suspect;
        return other.id == suspect.id && other.attribution == Attribution::old;
    };
    if (std::ranges::any_of(classifier_.compared(), is_old_one_like_it))
        notes.push_back(
            fmt::format("The change may only expose a pre-existing bug, because {} fails like this "
                        "in other runs.",
                        plan_.name_of_base()));
    entry.notes.insert_range(entry.notes.begin(), notes);
}

std::vector<campaign::ListedFailure> ChangeSummary::list_excused() {
    std::map<std::pair<Attribution, std::string>, Alike> groups;
    for (const auto& [key, compared] : classifier_.compared())
        if (compared.suspect.attribution != Attribution::is_new && !compared.bugs)
            groups[{compared.suspect.attribution, compared.failure.finding.id}].push_back(
                &compared);
    std::vector<campaign::ListedFailure> entries;
    for (const auto& [key, failures] : groups) entries.push_back(entry_for(failures));
    return entries;
}

// Returns the entry for failures that share an ID, and are all old or all unattributed. The example
// is the most urgent failure, or else the one that is most likely new. An unattributed example is
// saved, with a command that compares the versions for longer. REQUIRES: `failures` isn't empty.
campaign::ListedFailure ChangeSummary::entry_for(const Alike& failures) {
    // The lowest rank wins. The score grows with the seeds with which only the change has failed.
    const auto rank = [](const SuspectedFailure* compared) {
        return std::pair(campaign::urgency_of(compared->failure.finding),
                         -compared->suspect.pairs.score());
    };
    const auto& [example, suspect, bugs] = **std::ranges::min_element(failures, {}, rank);
    campaign::ListedFailure entry{.status = campaign::ListedFailure::Status::old,
                                  .finding = example.finding,
                                  .runs = failures.size(),
                                  .first_run = summary_.run_name(example.run),
                                  .command = example.command};
    std::set<std::string> ids;
    for (const SuspectedFailure* compared : failures) {
        if (compared->failure.run < example.run) entry.may_have_earlier_run = true;
        ids.merge(ids_of(compared->failure));
        add_scenario_file(compared->failure.run, entry);
    }
    campaign::add_other_ids(ids, entry);
    if (suspect.attribution == Attribution::old) return entry;

    entry.status = campaign::ListedFailure::Status::unattributed;
    entry.folder = pipeline_.store().save_suspect(example);
    entry.notes = {evidence_for(suspect, "the change", plan_.name_of_base()),
                   fmt::format("whitewater replay {}{} --base {}", shell_word(entry.folder),
                               plan_.options.raft_option, shell_word(plan_.base.name))};
    return entry;
}

std::optional<scenarios::Finding> ChangeSummary::objection_to_inconclusive() const {
    if (plan_.options.is_interrupted() || !classifier_.has_unattributed()) return std::nullopt;
    const std::string reason = plan_.fails_unattributed ? "--fail-unattributed is set"
                                                        : classifier_.objection_to_unattributed();
    if (reason.empty()) return std::nullopt;
    return scenarios::make_finding(
        scenarios::Verdict::undecided, "campaign.unattributed",
        fmt::format("a failure is inconclusive, and doesn't pass because {}", reason));
}

// Returns how many failed runs the base has repeated, and how many of them went differently.
ChangedRunCount ChangeSummary::failed_runs() const {
    std::set<scenarios::RunId> repeated;
    std::set<scenarios::RunId> altered;
    for (const auto& [key, compared] : classifier_.compared()) {
        const Suspect& suspect = compared.suspect;
        repeated.insert(suspect.run);
        if (!suspect.base_fails_with_same_seed || suspect.base_fails_at_other_event)
            altered.insert(suspect.run);
    }
    return {repeated.size(), altered.size()};
}

// Returns a note such as "the change altered 6 of 1000 runs", from the runs that the base has
// repeated. If it altered none, the note says why that may be, since the test then proves little.
std::string ChangeSummary::changed_runs_text(const campaign::Digest& digest) const {
    const ChangedRunCount failed = failed_runs();
    const ChangedRunCount passed = classifier_.effects().passed_runs();
    // If the old version repeated only a sample of the passed runs, count the failed runs apart.
    // They differ between the versions more often, and would distort the share.
    if (classifier_.effects().has_repeated_only_sample() && failed.altered > 0)
        return fmt::format("the change altered {} of {}, and {} of a sample of {} others",
                           failed.altered, counted(failed.repeated, "failed run"), passed.altered,
                           passed.repeated);
    const std::uint64_t repeated = passed.repeated + failed.repeated;
    const std::uint64_t altered = passed.altered + failed.altered;
    const std::string runs =
        counted(repeated, "run") + (repeated < digest.runs ? " rerun on the base" : "");
    // The base repeats no run with a known failure, and the change may have altered just those.
    const bool has_known =
        summary_.total().exempt(scenarios::ExemptionKind::known_cause) != nullptr;
    if (altered > 0 || has_known || repeated == 0)
        return fmt::format("the change altered {} of {}", altered, runs);
    return fmt::format(
        "the change altered none of {}: either it changes no behavior, no run reaches it, or the "
        "base already has it",
        runs);
}

// Returns true if a failure of the change has a finding with the same group_id_of().
bool ChangeSummary::has_failure_like(const std::string& id) const {
    for (const auto& [key, compared] : classifier_.compared())
        for (const std::string& other : ids_of(compared.failure))
            if (scenarios::group_id_of(other) == scenarios::group_id_of(id)) return true;
    return false;
}

// Returns the IDs of harm in the unattributed failures that point to the change. A rare bug that
// merely came with another seed doesn't, and neither does one behind a crash of the base.
std::set<std::string> ChangeSummary::likely_harm() const {
    std::set<std::string> harm;
    for (const auto& [key, compared] : classifier_.compared()) {
        const auto& [failure, suspect, bugs] = compared;
        if (suspect.attribution != Attribution::unattributed) continue;
        // If the base can't run the scenario at all, no comparison can clear the change.
        if (suspect.can_be_compared && !suspect.looks_new) continue;
        // The entry serves only to name the failure as the summary does.
        campaign::ListedFailure entry{.finding = failure.finding};
        add_scenario_file(failure.run, entry);
        if (gravity_of(failure.finding) == "harm") harm.insert(id_or_files_of(entry));
        // The failure's other findings are known only by their IDs, so use the gravity of their
        // checks. An ID that belongs to no check of Raft, such as a crash, counts as harm.
        for (const std::string& id : ids_of(failure)) {
            const std::optional<raft::Check> check = scenarios::finding_kind(id).check;
            const bool is_harm = !check || check_row(*check).gravity == raft::Gravity::harm;
            if (is_harm && id != failure.finding.id) harm.insert(id);
        }
    }
    return harm;
}

// Adds to the summary what the change did besides bringing failures: what it fixed, and how many
// runs it altered. It also warns if a pass may mislead: harm is suspected, another base had to
// stand in, or the commit was compared with itself.
void ChangeSummary::add_effects(campaign::Digest& digest) const {
    for (const auto& [finding, suspect] : classifier_.effects().fixes()) {
        campaign::ListedFailure entry{.status = campaign::ListedFailure::Status::fixed,
                                      .finding = finding,
                                      .first_run = summary_.run_name(suspect.run),
                                      .notes = {evidence_for(suspect, "the base", "the change")}};
        add_scenario_file(suspect.run, entry);
        // Pre-votes keep most runs of one scenario away from an old race, but don't remove it.
        if (has_failure_like(finding.id))
            entry.notes.emplace_back(
                plan_.options.guest->has_old_version()
                    ? "Runs that also have the old version still fail like this."
                    : "The change still fails like this in other runs.");
        digest.failures.push_back(std::move(entry));
    }
    if (const std::size_t fixes = classifier_.effects().fixes().size(); fixes > 0)
        digest.totals += fmt::format("; {} fixed", fixes);

    std::vector<std::string> notes;
    if (!plan_.options.is_interrupted() && classifier_.effects().has_repeated_passed_runs())
        notes.push_back(changed_runs_text(digest));
    if (const std::set<std::string> harm = likely_harm(); !harm.empty())
        notes.push_back(
            fmt::format("warning: the change may have introduced harm: {}", fmt::join(harm, ", ")));
    // `in_place_of` is the base that the user has named, if an older commit had to replace it.
    if (!plan_.base.in_place_of.empty())
        notes.push_back(
            fmt::format("the base {} can't be built, so any commit since {} may have caused what "
                        "is new or fixed",
                        plan_.base.in_place_of, plan_.base.name));
    digest.notes.insert_range(digest.notes.begin(), notes);

    // A file that git ignores may still make a difference.
    if (plan_.base.is_unchanged_head && failed_runs().altered == 0 &&
        classifier_.effects().passed_runs().altered == 0)
        digest.totals += "; this commit was compared with itself, so test it with --base HEAD^";
}

}  // namespace whitewater::tools
