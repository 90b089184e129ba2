// Scores the runs of two versions of a Raft with the same seeds.
#include "scenarios/triage/suspect.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <bit>

#include "scenarios/triage/same_failure.hpp"

namespace whitewater::scenarios {

namespace {

constexpr std::int64_t score_of_new = 12;
constexpr std::int64_t score_of_old = -6;
// Give up on a failure after this many runs of the old version have ended before its time.
constexpr std::int64_t max_runs_cut_short = 48;

}  // namespace

bool is_comparable(Verdict verdict) {
    return verdict != Verdict::usage && verdict != Verdict::internal_error &&
           verdict != Verdict::nondeterministic && verdict != Verdict::interrupted;
}

Scoreboard::Scoreboard(const std::vector<Suspect*>& suspects) {
    for (Suspect* suspect : suspects) {
        Group& group = groups_[group_id_of(suspect->id)];
        group.suspects.push_back(suspect);
        matcher_.add_id_of_change(suspect->id);
        if (suspect->attribution != Attribution::is_new) continue;
        group.is_new = true;
        group.pairs = suspect->pairs;
    }
}

// Scores the base's run with the seed that first failed. If the base has the failure there, it is
// old. Otherwise, it counts as one more suspect, which raises the evidence that a "new" needs.
void Scoreboard::add_original(Suspect& suspect, const RunResult& base) {
    const Finding* const same = matcher_.match_in_base(base, suspect.id, suspect.event);
    if (same == nullptr) {
        ++compared_;
        return;
    }
    groups_.at(group_id_of(suspect.id)).is_in_base = true;
    suspect.attribution = Attribution::old;
    suspect.base_fails_with_same_seed = true;
    // Each other finding is an event, too, unless it was known when the suspect was found.
    const bool is_same_event =
        suspect.event <= same->event && same->event < suspect.event + base.findings.size();
    suspect.base_fails_at_other_event = suspect.event != 0 && !is_same_event;
}

// A rare failure mostly gets seeds that resemble the original one. SeedChoice::related can only
// show that it is new, and only while the old version has never had its ID. SeedChoice::close can
// only show that it is old.
SeedChoice Scoreboard::seed_choice_for(const Suspect& suspect, std::uint64_t round) const {
    // In each cycle of rounds, the last has a fresh seed, and the middle one may have a related
    // one.
    constexpr std::uint64_t cycle = 8;
    const Group& group = groups_.at(group_id_of(suspect.id));
    if (!suspect.pairs.is_rare() || round % cycle == 0) return SeedChoice::fresh;
    if (group.pairs.with_change >= 2 && group.pairs.with_base == 0)
        return group.is_in_base ? SeedChoice::fresh : SeedChoice::related;
    return !group.is_in_base && round % cycle == cycle / 2 ? SeedChoice::related
                                                           : SeedChoice::close;
}

void Scoreboard::add_close_run(Suspect& suspect, const RunResult& base) {
    if (!is_open(suspect) || matcher_.match_in_base(base, suspect.id, 0) == nullptr) return;
    groups_.at(group_id_of(suspect.id)).is_in_base = true;
    suspect.attribution = Attribution::old;
    suspect.base_fails_with_longer_delays = true;
}

// Scores one further seed that both versions have run: the suspect gains if the change has its
// failure, and loses more if the base has it. A low score makes it old. A high score of its own, or
// of all suspects with its ID together, makes it new.
void Scoreboard::add(Suspect& suspect, SeedChoice seeding, const RunResult& change,
                     const RunResult& base) {
    if (!is_open(suspect)) return;
    Group& group = groups_.at(group_id_of(suspect.id));
    const Finding* const finding_of_change = match_in(change, suspect.id);
    // The matcher needs all of the change's IDs first. If the change has two crashes in different
    // words, the one doesn't match the other in the base.
    for (const Finding& finding : change.findings) matcher_.add_id_of_change(finding.id);
    const bool is_in_base =
        matcher_.match_in_base(base, suspect.id,
                               finding_of_change ? finding_of_change->event : 0) != nullptr;
    group.is_in_base |= is_in_base;
    // A related seed keeps the faults with which the change has failed, so it is biased against the
    // change. Once the old version has shown this ID, only fresh seeds count against the change.
    const bool is_fair = seeding == SeedChoice::fresh || !group.is_in_base;
    const bool is_cut_short = finding_of_change != nullptr && !is_in_base &&
                              is_inconclusive_about(base, *finding_of_change);
    const bool is_in_change =
        finding_of_change != nullptr && (is_in_base || is_fair) && !is_cut_short;
    if (is_cut_short) ++suspect.base_runs_cut_short;
    suspect.base_has_reached_limit |= is_cut_short && has_reached_a_limit(base);
    for (PairedRunCounts* counts : {&suspect.pairs, &group.pairs}) {
        ++counts->count;
        if (is_in_change) ++counts->with_change;
        if (is_in_base) ++counts->with_base;
    }

    if (suspect.pairs.score() <= score_of_old) suspect.attribution = Attribution::old;
    // With many failures to compare, one may look new by chance. Each point of the score halves
    // that chance, so the threshold rises by one whenever their number doubles.
    const auto threshold = score_of_new + static_cast<std::int64_t>(std::bit_width(compared_ / 2));
    const bool is_new_by_group = group.pairs.score() >= threshold;
    // The group's score alone isn't enough: this suspect must have failed with this seed, too.
    if (!is_in_change || (suspect.pairs.score() < threshold && !is_new_by_group)) return;
    if (is_new_by_group) suspect.pairs = group.pairs;  // evidence_for() prints these counts
    suspect.attribution = Attribution::is_new;
    group.is_new = true;
}

bool Scoreboard::is_open(const Suspect& suspect) const {
    constexpr std::int64_t pairs_for_consequence = 8;
    const bool base_ends_too_early =
        suspect.base_runs_cut_short >= max_runs_cut_short && suspect.pairs.with_change == 0;
    const bool is_rare_consequence = suspect.is_consequence &&
                                     suspect.pairs.count >= pairs_for_consequence &&
                                     suspect.pairs.is_rare();
    const bool is_hopeless = !suspect.can_be_compared || base_ends_too_early || is_rare_consequence;
    return suspect.attribution == Attribution::unattributed && !is_hopeless &&
           !groups_.at(group_id_of(suspect.id)).is_new;
}

double Scoreboard::weight_of(const Suspect& suspect) const {
    const std::vector<Suspect*>& group = groups_.at(group_id_of(suspect.id)).suspects;
    const auto open = std::ranges::count(group, Attribution::unattributed, &Suspect::attribution);
    constexpr std::int64_t most_points = 8;
    const std::int64_t points = std::clamp<std::int64_t>(suspect.pairs.score(), 0, most_points);
    return static_cast<double>(std::int64_t{1} << points) / static_cast<double>(open);
}

bool Scoreboard::looks_new(const Suspect& suspect) const {
    const PairedRunCounts& of_group = groups_.at(group_id_of(suspect.id)).pairs;
    return (suspect.pairs.with_base == 0 && suspect.pairs.with_change >= 2) ||
           (of_group.with_base == 0 && of_group.with_change >= 4);
}

void Scoreboard::close() {
    for (auto& [name, group] : groups_)
        for (Suspect* suspect : group.suspects) {
            if (suspect->attribution != Attribution::unattributed) continue;
            suspect->looks_new = looks_new(*suspect);
            if (suspect->pairs.score() < 0) suspect->attribution = Attribution::old;
            // Once one failure with an ID is new, so are the others, unless the old version has
            // shown this ID. Then each of them may be the old bug.
            if (!group.is_new || group.is_in_base || !suspect->can_be_compared) continue;
            suspect->attribution = Attribution::is_new;
            suspect->pairs = group.pairs;
        }
}

// Returns a sentence for the summary that says why the failure counts as new, old, or unattributed.
// `change` and `base` are the names to use for the two versions.
std::string evidence_for(const Suspect& suspect, const char* change, const char* base) {
    if (suspect.base_fails_with_same_seed)
        return fmt::format("In the same run, {} has it, too.", base);
    if (suspect.base_fails_with_longer_delays)
        return fmt::format("With the same seed and other delays, {} has it, too.", base);
    if (!suspect.can_be_compared)
        return fmt::format("Its scenario doesn't fit {}: {}.", base, suspect.lack_of_base);
    if (suspect.was_skipped) return "It wasn't compared, because --fail-fast stopped the test.";
    const PairedRunCounts& pairs = suspect.pairs;
    if (suspect.attribution == Attribution::unattributed &&
        suspect.base_runs_cut_short > pairs.with_change)
        return fmt::format(
            "With most seeds that reproduce it, {} hit {} first.", base,
            suspect.base_has_reached_limit ? "a limit of Whitewater" : "another failure");
    if (pairs.count == 0) return "The comparison ended before it got to other seeds.";
    std::string counts =
        fmt::format("With {} more seeds, {} failed like this in {} runs, and {} in {}.",
                    pairs.count, change, pairs.with_change, base, pairs.with_base);
    if (suspect.lack_of_base.empty()) return counts;
    return fmt::format("{} The latter ran without what it lacks: {}.", counts,
                       suspect.lack_of_base);
}

}  // namespace whitewater::scenarios
