// Turns the failures of a change, and what follows from them, into suspects.
#include "scenarios/failure/triage/change_triage.hpp"

#include <algorithm>
#include <utility>

namespace whitewater::scenarios {

namespace {

// The base repeats failures in batches, so that many cores have work. The size of a batch affects
// the verdicts, so it must not depend on the number of cores.
constexpr std::uint64_t most_runs_to_wait = 24;

// Returns false if the failure counts even if the base has it, as does a kept one that is back.
bool needs_comparison(const FailedRun& failed) {
    return !failed.is_kept && is_comparable(failed.finding.verdict);
}

std::pair<RunId, std::string> key_of_failure(const FailedRun& failed) {
    return {failed.run, failed.pattern.symptom};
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

void ChangeTriage::add(const RunOfChange& run, const std::vector<FailedRun>& failures) {
    effects_.add(run);
    for (const FailedRun& failed : failures) {
        if (!needs_comparison(failed)) continue;
        const auto [entry, is_first] =
            failures_.insert({key_of_failure(failed), {failed, suspect_of(failed)}});
        if (is_first) waiting_.push_back(&entry->second.suspect);
        has_unseen_id_ |= seen_ids_.insert(failed.finding.id).second;
    }
    if (!waiting_.empty()) ++runs_waited_;
}

bool ChangeTriage::is_due() const {
    return has_unseen_id_ || runs_waited_ >= most_runs_to_wait;
}

void ChangeTriage::repeat_with_base() {
    const std::vector<Suspect*> suspects = std::exchange(waiting_, {});
    runs_waited_ = 0;
    has_unseen_id_ = false;
    const std::vector<RunResult> results = comparison_.add(suspects);
    for (std::size_t i = 0; i < results.size(); ++i) effects_.add_failed(*suspects[i], results[i]);
}

// Decides the remaining suspects with the rest of the budget, after the last run of the change.
// Their frequent consequences are compared, too. If such a consequence is new, the failure that led
// to it counts as new, although it began like an old one.
void ChangeTriage::finish() {
    repeat_with_base();
    std::vector<std::pair<Suspect, SuspectedFailure*>> consequences = frequent_consequences();
    std::vector<Suspect*> suspects;
    suspects.reserve(consequences.size());
    for (auto& [consequence, origin] : consequences) suspects.push_back(&consequence);
    comparison_.add(suspects);
    comparison_.decide_rest();
    // A change brings stale reads, which also happen in runs with an old lost write. The reads are
    // new by themselves, and the loss stays old.
    std::set<std::string> new_ids;
    for (const auto& [key, compared] : failures_)
        if (compared.suspect.attribution == Attribution::is_new)
            new_ids.merge(ids_of(compared.failure));
    for (const auto& [consequence, origin] : consequences)
        if (consequence.attribution == Attribution::is_new && !new_ids.contains(consequence.id) &&
            origin->suspect.attribution != Attribution::is_new)
            origin->suspect = consequence;
    is_finished_ = true;
}

// Returns the findings that followed at least three failures, so that they are compared, too. A new
// bug may begin with the same finding as an old one, but then go on to lose a write. Comparing only
// first findings would call it old.
std::vector<std::pair<Suspect, SuspectedFailure*>> ChangeTriage::frequent_consequences() {
    constexpr std::size_t min_failures = 3;
    using ByLength = std::multimap<std::uint64_t, SuspectedFailure*>;
    std::map<std::string, ByLength> origins_by_id;
    for (auto& [key, origin] : failures_) {
        if (origin.suspect.attribution == Attribution::is_new) continue;
        for (const std::string& id : origin.failure.pattern.later)
            origins_by_id[id].emplace(origin.suspect.events, &origin);
    }
    std::vector<std::pair<Suspect, SuspectedFailure*>> consequences;
    for (auto& [id, origins] : origins_by_id) {
        if (origins.size() < min_failures) continue;
        // Keep only the shortest runs, which are the cheapest to repeat.
        origins.erase(std::next(origins.begin(), min_failures), origins.end());
        for (const auto& [events, origin] : origins) {
            Suspect consequence = suspect_of(origin->failure);
            consequence.id = id;
            consequence.event = 0;  // unknown: the copied event is that of the first finding
            consequence.is_consequence = true;
            consequences.emplace_back(consequence, origin);
        }
    }
    return consequences;
}

Attribution ChangeTriage::attribution_of(const FailedRun& failed) const {
    if (!needs_comparison(failed)) return Attribution::is_new;
    return failures_.at(key_of_failure(failed)).suspect.attribution;
}

bool ChangeTriage::is_settled(const FailedRun& failed) const {
    const Attribution attribution = attribution_of(failed);
    if (is_finished_ || attribution == Attribution::is_new) return true;
    return attribution == Attribution::old && failed.pattern.later.empty();
}

bool ChangeTriage::has_failure_like(const std::string& id) const {
    for (const auto& [key, compared] : failures_)
        for (const std::string& other : ids_of(compared.failure))
            if (group_id_of(other) == group_id_of(id)) return true;
    return false;
}

// Finds out which passed runs the change has altered, and which failures of the base it has fixed.
// A run that a new failure has broken proves no fix, so it is set aside first.
void ChangeTriage::find_effects() {
    std::set<std::string> new_groups;
    for (const auto& [key, compared] : failures_)
        if (compared.suspect.attribution == Attribution::is_new)
            new_groups.insert(group_id_of(compared.suspect.id));
    for (const auto& [key, compared] : failures_)
        if (new_groups.contains(group_id_of(compared.suspect.id)))
            effects_.add_broken(compared.suspect.run);
    // The base repeats some of the passed runs, even if the suspects have used up the budget.
    const std::uint64_t rest = budget_ - std::min(budget_, comparison_.events_spent());
    effects_.repeat_passed_runs(std::max(rest, budget_ / 4));
    effects_.confirm_fixes(budget_ / 8);
}

double ChangeTriage::progress() const {
    const std::uint64_t spent = comparison_.events_spent() + effects_.events_spent();
    return static_cast<double>(std::min(spent, budget_)) / static_cast<double>(budget_);
}

}  // namespace whitewater::scenarios
