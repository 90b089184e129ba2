// Matches the findings of two versions of a Raft, and scores their runs with the same seeds.
#include "tools/whitewater/campaign/base/suspect.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <bit>

#include "raft/safety/findings.hpp"

namespace whitewater::tools {

using scenarios::Finding;
using scenarios::RunResult;

namespace {

constexpr std::int64_t score_of_new = 12;
constexpr std::int64_t score_of_old = -6;
// Give up on a failure after this many runs of the old version have ended before its time.
constexpr std::int64_t max_runs_cut_short = 48;

bool is_crash(const std::string& id) {
    const std::string_view check = raft::check_in(id);
    return check == "assertion" || check == "crash" || check == "exit" || check == "failure";
}

// Returns "append" for "exit.panic_no_entry_in_append_5c0e1f7a", or else an empty string.
std::string place_of_crash(const std::string& id) {
    constexpr std::string_view before = "_in_";
    constexpr std::size_t digits = 8;
    const std::size_t start = id.rfind(before);
    if (start == std::string::npos) return {};
    const std::string place = id.substr(start + before.size());
    const std::size_t end = place.find_last_not_of("0123456789abcdef");
    const bool has_hash =
        end + 1 + digits == place.size() && end < place.size() && place[end] == '_';
    return has_hash ? place.substr(0, end) : place;
}

// Returns true if `run` ended in another failure before it could have had `finding`. Say the old
// version crashes at 1 s, and the change fixes that, but loses a write at 3 s. The old one may have
// that bug, too, so this seed must not count against the change.
bool has_ended_before(const RunResult& run, const Finding& finding) {
    // A run that failed in a later step of the scenario did get far enough, even if it ended at an
    // earlier time. The other run may have waited long for its step to time out.
    const auto is_later_step = [&finding](const Finding& each) {
        return finding.where.line != 0 && each.where.line > finding.where.line;
    };
    return !run.findings.empty() && run.figures.ended < finding.at &&
           std::none_of(run.findings.begin(), run.findings.end(), is_later_step);
}

// Returns true if the changed Raft repeats the failure with fewer than one of eight seeds.
// Unrelated seeds alone would take too long to show whether it is new.
bool is_rare(const PairedRunCounts& pairs) {
    return pairs.count >= 4 && 8 * pairs.with_change < pairs.count;
}

std::string group_id_of(const std::string& id) {
    return is_stall(id) ? "recovery" : id;
}

}  // namespace

bool is_stall(const std::string& id) {
    return raft::check_in(id) == "recovery" || id == too_many_events;
}

const Finding* match_in(const RunResult& run, const std::string& id) {
    for (const Finding& each : run.findings)
        if (group_id_of(each.id) == group_id_of(id)) return &each;
    return nullptr;
}

Scoreboard::Scoreboard(const std::vector<Suspect*>& suspects) {
    for (Suspect* each : suspects) {
        groups_[group_id_of(each->id)].suspects.push_back(each);
        ids_of_change_.insert(each->id);
    }
}

// Returns the finding in `base`, the old version's run, that is the failure `id`, or null. A change
// that rewords a panic gives the same crash another ID. So two crashes also match if they once came
// at the same event, or if they are in the same function. That doesn't apply if the changed version
// still has the old ID, too.
const Finding* Scoreboard::match_in_base(const RunResult& base, const std::string& id,
                                         sim::Seq event) {
    if (const Finding* same = match_in(base, id); same != nullptr || !is_crash(id)) return same;
    for (const Finding& each : base.findings) {
        if (!is_crash(each.id) || ids_of_change_.contains(each.id)) continue;
        if (event != 0 && each.event == event) equivalent_crash_ids_.emplace(id, each.id);
        const std::string place = place_of_crash(id);
        if (equivalent_crash_ids_.contains({id, each.id}) ||
            (!place.empty() && place == place_of_crash(each.id)))
            return &each;
    }
    return nullptr;
}

void Scoreboard::add_original(Suspect& suspect, const RunResult& base) {
    const Finding* const same = match_in_base(base, suspect.id, suspect.event);
    if (same == nullptr) {
        ++compared_;
        return;
    }
    groups_.at(group_id_of(suspect.id)).is_in_base = true;
    suspect.attribution = Attribution::old;
    suspect.base_fails_with_same_seed = true;
    suspect.base_fails_at_other_event = suspect.event != 0 && same->event != suspect.event;
}

// A rare failure mostly gets seeds that resemble the original one. SeedChoice::related can only
// show that it is new, and only while the old version has never had its ID. SeedChoice::close can
// only show that it is old.
SeedChoice Scoreboard::seed_choice_for(const Suspect& suspect, std::uint64_t round) const {
    const Group& group = groups_.at(group_id_of(suspect.id));
    if (!is_rare(suspect.pairs) || round % 8 == 0) return SeedChoice::fresh;
    if (group.pairs.with_change >= 2 && group.pairs.with_base == 0)
        return group.is_in_base ? SeedChoice::fresh : SeedChoice::related;
    return !group.is_in_base && round % 8 == 4 ? SeedChoice::related : SeedChoice::close;
}

void Scoreboard::add_close_run(Suspect& suspect, const RunResult& base) {
    if (!is_open(suspect) || match_in_base(base, suspect.id, 0) == nullptr) return;
    groups_.at(group_id_of(suspect.id)).is_in_base = true;
    suspect.attribution = Attribution::old;
    suspect.base_fails_with_longer_delays = true;
}

void Scoreboard::add(Suspect& suspect, SeedChoice seeding, const RunResult& change,
                     const RunResult& base) {
    if (!is_open(suspect)) return;
    Group& group = groups_.at(group_id_of(suspect.id));
    const Finding* found = match_in(change, suspect.id);
    // A change that only sends more messages can reach the event limit before a healthy run ends.
    if (found != nullptr && found->id == too_many_events && suspect.id != too_many_events &&
        found->at <= base.figures.ended)
        found = nullptr;
    for (const Finding& each : change.findings) ids_of_change_.insert(each.id);
    const bool is_in_base = match_in_base(base, suspect.id, found ? found->event : 0) != nullptr;
    group.is_in_base |= is_in_base;
    // A related seed keeps the faults with which the change has failed, so it is biased against the
    // change. Once the old version has shown this ID, only fresh seeds count against the change.
    const bool is_fair =
        suspect.obstacle.empty() && (seeding == SeedChoice::fresh || !group.is_in_base);
    const bool is_cut_short = found != nullptr && !is_in_base && has_ended_before(base, *found);
    const bool is_in_change = found != nullptr && (is_in_base || is_fair) && !is_cut_short;
    if (is_cut_short) ++suspect.base_runs_cut_short;
    for (PairedRunCounts* each : {&suspect.pairs, &group.pairs})
        *each = {each->count + 1, each->with_change + (is_in_change ? 1 : 0),
                 each->with_base + (is_in_base ? 1 : 0)};

    if (suspect.pairs.score() <= score_of_old) suspect.attribution = Attribution::old;
    // With many failures to compare, one may look new by chance. Each point of the score halves
    // that chance, so the threshold rises by one whenever their number doubles.
    const auto enough = score_of_new + static_cast<std::int64_t>(std::bit_width(compared_ / 2));
    const bool is_new_by_group = group.pairs.score() >= enough;
    if (!is_in_change || (suspect.pairs.score() < enough && !is_new_by_group)) return;
    if (is_new_by_group) suspect.pairs = group.pairs;
    suspect.attribution = Attribution::is_new;
    group.is_new = true;
}

bool Scoreboard::is_open(const Suspect& suspect) const {
    const bool is_hopeless =
        (suspect.base_runs_cut_short >= max_runs_cut_short && suspect.pairs.with_change == 0) ||
        (suspect.is_consequence && suspect.pairs.count >= 8 && is_rare(suspect.pairs));
    return suspect.attribution == Attribution::unattributed && !is_hopeless &&
           !groups_.at(group_id_of(suspect.id)).is_new;
}

double Scoreboard::weight_of(const Suspect& suspect) const {
    const std::vector<Suspect*>& group = groups_.at(group_id_of(suspect.id)).suspects;
    const auto open = std::count_if(group.begin(), group.end(), [](const Suspect* each) {
        return each->attribution == Attribution::unattributed;
    });
    const std::int64_t points = std::clamp<std::int64_t>(suspect.pairs.score(), 0, 8);
    return static_cast<double>(std::int64_t{1} << points) / static_cast<double>(open);
}

bool Scoreboard::looks_new(const Suspect& suspect) const {
    const PairedRunCounts& of_group = groups_.at(group_id_of(suspect.id)).pairs;
    return (suspect.pairs.with_base == 0 && suspect.pairs.with_change >= 2) ||
           (of_group.with_base == 0 && of_group.with_change >= 4);
}

void Scoreboard::close() {
    for (auto& [name, group] : groups_)
        for (Suspect* each : group.suspects) {
            if (each->attribution != Attribution::unattributed) continue;
            if (each->pairs.score() < 0) each->attribution = Attribution::old;
            // Once one failure with an ID is new, so are the others, unless the old version has
            // shown this ID. Then each of them may be the old bug.
            if (!group.is_new || group.is_in_base || !each->obstacle.empty()) continue;
            each->attribution = Attribution::is_new;
            each->pairs = group.pairs;
        }
}

std::string evidence_for(const Suspect& suspect, const char* change, const char* base) {
    if (suspect.base_fails_with_same_seed)
        return fmt::format("In the same run, {} has it, too.", base);
    if (suspect.base_fails_with_longer_delays)
        return fmt::format("With the same seed and other delays, {} has it, too.", base);
    if (!suspect.obstacle.empty() && suspect.attribution != Attribution::old)
        return fmt::format("Its scenario doesn't fit {}: {}.", base, suspect.obstacle);
    const PairedRunCounts& pairs = suspect.pairs;
    if (suspect.attribution == Attribution::unattributed &&
        suspect.base_runs_cut_short > pairs.with_change)
        return fmt::format(
            "With most seeds that repeat it, {} has ended earlier in another failure.", base);
    if (pairs.count == 0) return "The comparison ended before it got to other seeds.";
    return fmt::format("With {} more seeds, {} failed like this in {} runs, and {} in {}.",
                       pairs.count, change, pairs.with_change, base, pairs.with_base);
}

}  // namespace whitewater::tools
