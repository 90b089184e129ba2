// The rules by which the classifier calls a failure new, old, or unattributed.
//
// A test should fail only for a bug that the change has brought. But every library has rare bugs,
// and any change of timing moves them to other seeds. So it proves little that the base, the
// version before the change, passes the one seed with which the change has failed. A failure is
// identified by the ID of its earliest finding, and all kinds of stalls count as one ID. The first
// of these steps that applies decides:
//
// 1. Known. The failure has the cause of one that the project lists as known, and that still fails
//    or can't be rerun (known_causes.hpp). The base never sees such failures. But a cause doesn't
//    cover random runs while they have it over 2.5 times as often as when it was saved, if that
//    rise is statistically significant.
// 2. New, without a comparison. It is a kept failure that had been fixed, or its verdict makes a
//    comparison meaningless, as `nondeterministic` and `internal_error` do, or only a limit of ours
//    has left it undecided.
// 3. Old. The base has a finding with that ID when it runs the same seed, at whatever event.
// 4. Otherwise, the failure is a suspect, and both versions run its scenario with other seeds.
//    - Each seed adds 1 to the suspect's score if the change has the failure, and subtracts 4 if
//      the base has it. If both have it, that makes -3. A seed adds nothing if the base's trial
//      is inconclusive, because the base may have the bug, too.
//    - At -6, the suspect is old. A rare suspect is also old as soon as the base has it with the
//      original seed and slightly longer delays.
//    - The suspect is new when a seed adds to its score, and either that score or the sum for all
//      suspects with its ID has then reached the threshold. The other suspects with that ID get no
//      further seeds, and wait for step 5. A decision is final, whatever later seeds show.
//    - Many suspects mean many chances of a false alarm. So the threshold is 12 for one suspect, 13
//      for two or three, 14 for four to seven, and so on. decide_rest() counts them once, when it
//      begins, and leaves out those that are new already.
//    - During the search, decide_blatant() can only make a suspect new. It demands at least 15,
//      because the number of suspects isn't known yet. If it gives up, its seeds don't count.
// 5. When the budget of events is spent, any undecided suspect is new if another suspect with its
//    ID is new, and the base has never had that ID. This requires that the base can run its
//    scenario. Otherwise, an undecided suspect with a negative score is old. All other suspects
//    stay unattributed.
//
// An unattributed failure makes the test undecided, with one exception. A harmless change may fail
// with seed 7 while the base passes, and neither fails again in 200 trials. A rare new bug looks
// just the same. So such a failure passes if the change has altered enough runs to move a bug, and
// the base has shown that ID in this test, or a listed bug fits it. Until then, it gets three times
// the budget. This is the one excuse without evidence or consent.
//
// If the project has no base, but lists the bugs of a bundled library, that library's release
// stands in for one. It repeats only failed runs, because a sample of the others would more than
// double the cost of a test. So an unattributed failure passes only if a listed bug fits it, and
// hasn't become too frequent.
//
// The base's failures weigh four times as much, because blaming a correct change is the worse
// mistake. The price is that a change which makes an old bug three times as frequent mostly passes.
//
// For example, a change fails with four seeds, each time with another ID. With seed 7, n2 sends an
// unsaved vote, and so does the base's n3: that is old. The base passes the other three seeds, so
// there are three suspects, and the threshold is 13. The lost write of seed 9 returns with 13 of
// the next 200 seeds, and never in the base: it is new. The stall of seed 20 returns three times,
// and once in the base. Its score ends at -1, so it is old. The stale read of seed 31 returns
// twice, and never in the base. Its score ends at 2, so it is unattributed.
//
// A new bug may begin like an old one, and then do more harm. So if a finding has followed three or
// more failures that aren't new, it becomes a suspect, too, in each of the three shortest of those
// runs. Where it proves new, the failure that it followed becomes new. But that failure keeps its
// verdict if any failure that steps 2 to 5 have made new already has that finding.
#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <utility>

#include "scenarios/triage/failure_classifier.hpp"

namespace whitewater::scenarios {

namespace {

// The base repeats failures in batches, so that many cores have work. The size of a batch affects
// the verdicts, so it must not depend on the number of cores.
constexpr std::uint64_t most_runs_to_wait = 24;

RunOfChange run_of_change(const FinishedRun& finished) {
    const RunResult& result = finished.result;
    RunOfChange run{finished.run, result.figures.records};
    if (result.verdict == Verdict::passed) run.fingerprint = result.fingerprint;
    for (const FailedRun& failed : finished.failures) run.failure_ids.merge(ids_of(failed));
    return run;
}

// Returns false if the failure counts even if the base has it, as does a kept one that is back. If
// the checker gives up on both versions' histories, either may have a stale read. But a storm, a
// flood, and an endless loop are what a Raft does, so the base can show that they are old.
bool can_be_old(const FailedRun& failed) {
    if (failed.finding.verdict == Verdict::undecided && !failed.finding.kind.is(Family::runaway))
        return false;
    return !failed.is_kept && is_comparable(failed.finding.verdict);
}

bool stays_unattributed(const Suspect& suspect) {
    return suspect.attribution == Attribution::unattributed && !suspect.was_skipped;
}

}  // namespace

Suspect suspect_of(const FailedRun& failed) {
    const std::string id = id_without_hash(failed.pattern.symptom);
    return {.run = failed.run,
            .id = id,
            .event = id == failed.finding.id ? failed.finding.event : 0,
            .time = failed.finding.at,
            .known = failed.behind,
            .events = failed.pattern.events};
}

bool FailureClassifier::needs_comparison(const FailedRun& failed) const {
    return base_ && can_be_old(failed);
}

// A build may take minutes, so it waits for the first failure that needs it.
void FailureClassifier::open_release_for(const std::vector<FailedRun>& failures) {
    if (std::ranges::none_of(failures, can_be_old)) return;
    if (std::exchange(has_asked_for_release_, true)) return;
    if (const std::optional<BaseVariants> both = variants_.for_release())
        base_.emplace(WithBase{.versions = *both, .is_release = true});
}

// `failures` are those of the run that aren't known.
void FailureClassifier::add_suspects(const FinishedRun& run, const std::vector<FailedRun>& failures,
                                     const BugMatches& bundled) {
    base_->effects.add(run_of_change(run));
    for (const FailedRun& failed : failures) {
        if (!needs_comparison(failed)) continue;
        const auto [entry, is_first] =
            compared_.insert({key_of(failed), {failed, suspect_of(failed)}});
        if (is_first) base_->waiting.push_back(&entry->second.suspect);
        if (const auto bugs = bundled.find(failed.pattern.symptom); bugs != bundled.end())
            entry->second.bugs = bugs->second;
        base_->has_unseen_id |= base_->seen_ids.insert(failed.finding.id).second;
    }
    if (!base_->waiting.empty()) ++base_->runs_waited;
}

bool FailureClassifier::is_batch_due() const {
    return base_->has_unseen_id || base_->runs_waited >= most_runs_to_wait;
}

void FailureClassifier::repeat_with_base() {
    const std::vector<Suspect*> suspects = std::exchange(base_->waiting, {});
    base_->runs_waited = 0;
    base_->has_unseen_id = false;
    const std::vector<RunResult> results = base_->comparison.add(suspects);
    for (const auto& [suspect, result] : std::views::zip(suspects, results))
        base_->effects.add_failed(*suspect, result);
}

// Decides the remaining suspects with the rest of the budget, after the last run of the change.
// Their frequent consequences are compared, too. If such a consequence is new, the failure that led
// to it counts as new, although it began like an old one.
void FailureClassifier::decide_rest() {
    std::vector<std::pair<Suspect, SuspectedFailure*>> consequences = frequent_consequences();
    std::vector<Suspect*> suspects;
    for (auto& [consequence, origin] : consequences) suspects.push_back(&consequence);
    base_->comparison.add(suspects);
    // Further trials are only worth their time while they can still save the test.
    const auto is_new = [](const auto& keyed) {
        return keyed.second.suspect.attribution == Attribution::is_new;
    };
    std::map<const Suspect*, const SuspectedFailure*> failures;
    for (const auto& [key, compared] : compared_) failures[&compared.suspect] = &compared;
    base_->comparison.decide_rest([&](const Suspect& suspect) {
        return failures.contains(&suspect) && !resembles_old_bug(*failures[&suspect]) &&
               std::ranges::none_of(compared_, is_new);
    });
    // A change brings stale reads, which also happen in runs with an old lost write. The reads are
    // new by themselves, and the loss stays old.
    std::set<std::string> new_ids;
    for (const auto& [key, compared] : compared_)
        if (compared.suspect.attribution == Attribution::is_new)
            new_ids.merge(ids_of(compared.failure));
    for (const auto& [consequence, origin] : consequences)
        if (consequence.attribution == Attribution::is_new && !new_ids.contains(consequence.id) &&
            origin->suspect.attribution != Attribution::is_new)
            origin->suspect = consequence;
}

// Returns the findings that followed at least three failures, so that they are compared, too. A new
// bug may begin with the same finding as an old one, but then go on to lose a write. Comparing only
// first findings would call it old.
std::vector<std::pair<Suspect, SuspectedFailure*>> FailureClassifier::frequent_consequences() {
    constexpr std::ptrdiff_t min_failures = 3;
    using ByLength = std::multimap<std::uint64_t, SuspectedFailure*>;
    std::map<std::string, ByLength> origins_by_id;
    for (auto& [key, origin] : compared_) {
        if (origin.suspect.attribution == Attribution::is_new) continue;
        for (const std::string& id : origin.failure.pattern.later)
            origins_by_id[id].emplace(origin.suspect.events, &origin);
    }
    std::vector<std::pair<Suspect, SuspectedFailure*>> consequences;
    for (const auto& [id, origins] : origins_by_id) {
        if (std::ssize(origins) < min_failures) continue;
        // The shortest runs are the cheapest to repeat.
        for (const auto& [events, origin] : std::views::take(origins, min_failures)) {
            Suspect consequence = suspect_of(origin->failure);
            consequence.id = id;
            consequence.event = 0;  // unknown: the copied event is that of the first finding
            consequence.is_consequence = true;
            consequences.emplace_back(consequence, origin);
        }
    }
    return consequences;
}

Attribution FailureClassifier::attribution_of(const FailedRun& failed) const {
    if (!needs_comparison(failed)) return Attribution::is_new;
    return compared_.at(key_of(failed)).suspect.attribution;
}

bool FailureClassifier::has_unattributed() const {
    return std::ranges::any_of(
        compared_, [](const auto& keyed) { return stays_unattributed(keyed.second.suspect); });
}

bool FailureClassifier::resembles_old_bug(const SuspectedFailure& compared) const {
    if (base_->is_release) return compared.bugs.has_value();
    return base_->base->has_shown(compared.suspect.id) ||
           base_->listed_bugs.fits(compared.failure.pattern);
}

std::string FailureClassifier::objection_to_unattributed() const {
    constexpr std::uint64_t least_altered_percent = 2;
    for (const auto& [key, compared] : compared_) {
        const Suspect& suspect = compared.suspect;
        if (!stays_unattributed(suspect)) continue;
        if (base_->is_release) {
            if (!resembles_old_bug(compared)) return "no listed bug fits it";
            continue;
        }
        if (!suspect.can_be_compared) return "the base can't run its scenario";
        if (suspect.base_has_reached_limit)
            return "a limit of Whitewater has cut the base's runs short";
        if (!resembles_old_bug(compared))
            return fmt::format("the base has never shown {}, and no listed bug fits it",
                               suspect.id);
        const auto [repeated, altered] = base_->effects.passed_runs();
        if (100 * altered < least_altered_percent * repeated)
            return fmt::format("the change altered only {} of {} passing runs", altered, repeated);
    }
    return {};
}

// Returns false if later trials may still show that the failure is new. Even an old failure may,
// through a consequence.
bool FailureClassifier::is_settled(const FailedRun& failed) const {
    const Attribution attribution = attribution_of(failed);
    if (is_finished_ || attribution == Attribution::is_new) return true;
    return attribution == Attribution::old && failed.pattern.later.empty();
}

// Finds out which passed runs the change has altered, and which failures of the base it has fixed.
// A run that a new failure has broken proves no fix, so it is set aside first.
void FailureClassifier::find_effects() {
    std::set<std::string> new_groups;
    for (const auto& [key, compared] : compared_)
        if (compared.suspect.attribution == Attribution::is_new)
            new_groups.insert(group_id_of(compared.suspect.id));
    for (const auto& [key, compared] : compared_)
        if (new_groups.contains(group_id_of(compared.suspect.id)))
            base_->effects.add_broken(compared.suspect.run);
    // The base repeats some of the passed runs, even if the suspects have used up the budget.
    const std::uint64_t budget = base_->versions.budget;
    const std::uint64_t rest = budget - std::min(budget, base_->comparison.events_spent());
    base_->effects.repeat_passed_runs(std::max(rest, budget / 4));
    base_->effects.confirm_fixes(budget / 8);
}

double FailureClassifier::progress() const {
    const std::uint64_t spent = base_->comparison.events_spent() + base_->effects.events_spent();
    return static_cast<double>(std::min(spent, base_->versions.budget)) /
           static_cast<double>(base_->versions.budget);
}

}  // namespace whitewater::scenarios
