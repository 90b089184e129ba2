// Counts the runs that fit each listed bug, and stops matching them once they are too frequent.
#include "scenarios/triage/bug_list.hpp"

#include <fmt/format.h>

#include <utility>

#include "scenarios/report/markdown/common_name.hpp"

namespace whitewater::scenarios {

namespace {

BugMatch match_of(const FailedRun& failed, const std::vector<const KnownBug*>& bugs) {
    BugMatch match;
    for (const KnownBug* bug : bugs) {
        match.bugs.emplace(bug->title, bug);
        match.is_consent |= !bug->is_bundled();
    }
    match.name = match.bugs.size() == 1 ? bugs[0]->title : common_name(failed.finding);
    return match;
}

}  // namespace

// A failed step has no ingredients, but its ID names the step, which is specific enough.
BugList::Bugs BugList::fitting(const FailurePattern& pattern) const {
    const std::string id = id_without_hash(pattern.symptom);
    const bool is_failed_step = id != pattern.symptom;
    Bugs bugs;
    for (const KnownBug& bug : bugs_)
        if (is_failed_step ? has_id_like(bug.cause.symptoms, id) : has_cause(pattern, bug.cause))
            bugs.push_back(&bug);
    return bugs;
}

void BugList::count_random_run(const std::vector<FailedRun>& failures) {
    ++random_runs_;
    std::set<std::string> names;
    for (const FailedRun& failed : failures)
        for (const KnownBug* bug : fitting(failed.pattern)) names.insert(bug->name);
    for (const std::string& name : names) ++random_runs_of_bug_[name];
}

Rate BugList::rate_of(const KnownBug& bug) const {
    const auto counted = random_runs_of_bug_.find(bug.name);
    return {counted == random_runs_of_bug_.end() ? 0 : counted->second, random_runs_};
}

std::map<std::string, Rate> BugList::rates() const {
    std::map<std::string, Rate> rates;
    for (const KnownBug& bug : bugs_) rates[bug.name] = rate_of(bug);
    return rates;
}

// One risen rate is enough. A new stall may be ten times as frequent as the rare bug that it
// resembles, and still vanish among the runs of a common one that fits it, too.
const KnownBug* BugList::too_frequent(const Bugs& bugs) const {
    for (const KnownBug* bug : bugs)
        if (has_risen(bug->cause.rate, rate_of(*bug), rise_of_known)) return bug;
    return nullptr;
}

bool BugList::fits(const FailurePattern& pattern) const {
    const Bugs bugs = fitting(pattern);
    return !bugs.empty() && too_frequent(bugs) == nullptr;
}

std::optional<BugMatch> BugList::match(const FailedRun& failed,
                                       const std::function<bool()>& is_of_upgrade) {
    if (std::exchange(latest_run_, failed.run) != failed.run) earlier_in_run_.clear();
    for (const auto& [bug, earlier] : earlier_in_run_)
        if (may_come_later(failed.pattern, bug->cause))
            return BugMatch{earlier.name, earlier.bugs, !bug->is_bundled()};
    Bugs bugs = fitting(failed.pattern);
    if (bugs.empty() || (failed.is_drawn && too_frequent(bugs) != nullptr)) return std::nullopt;
    if (is_of_upgrade())
        std::erase_if(bugs,
                      [](const KnownBug* bug) { return !bug->cause.needs.contains("upgrade"); });
    if (bugs.empty()) return std::nullopt;
    BugMatch found = match_of(failed, bugs);
    for (const KnownBug* bug : bugs) earlier_in_run_.emplace_back(bug, found);
    return found;
}

BugsByTitle BugList::accounting_for(const FailedRun& failed) const {
    BugsByTitle listing;
    for (const KnownBug* bug : fitting(failed.pattern))
        if (has_cause(failed.pattern, bug->cause) && lists_id(bug->cause, failed.finding.id))
            listing.emplace(bug->title, bug);
    return listing;
}

void BugList::add_sighting(const FailedRun& failed, const BugMatch& match) {
    BugSighting& sighting = sightings_[match.name];
    sighting.bugs.insert_range(match.bugs);
    sighting.examples.try_emplace(failed.finding.id, failed);
    sighting.ids.merge(ids_of(failed));
    if (std::exchange(sighting.last_run, failed.run) != failed.run) sighting.runs += failed.count;
}

void BugList::note(const FailedRun& failed) {
    if (const Bugs bugs = fitting(failed.pattern); !bugs.empty())
        add_sighting(failed, match_of(failed, bugs));
}

std::string BugList::why_not_excused(const FailurePattern& pattern) const {
    const KnownBug* bug = too_frequent(fitting(pattern));
    if (bug == nullptr) return {};
    return fmt::format("It fits {}, but in {} of {} runs, and that bug had only {} of {}.",
                       bug->name, rate_of(*bug).runs, random_runs_, bug->cause.rate.runs,
                       bug->cause.rate.total);
}

}  // namespace whitewater::scenarios
