// Says what had changed just before a cluster stalled.
#include <algorithm>
#include <cctype>
#include <map>
#include <ranges>
#include <set>

#include "scenarios/explain/stalls/decisions.hpp"

namespace whitewater::explain::decisions {

namespace {

// Returns true if a fault or a request of the administrator begins or ends with the event.
bool is_outside_change(const TraceQueries& run, const Record& event) {
    const TraceIndex& index = run.index();
    if (has_kind(event, TraceKind::recovered)) return index.crash_before(event.seq) != 0;
    if (!of_kind(Kind::fault_on, Kind::fault_off)(event))
        return of_kind(Kind::crash, Kind::pause, Kind::resume, TraceKind::requested)(event);
    return !index.is_shown_by_other_events(event.seq);
}

// Returns the last fault up to `until`, and the latest changes in the state of the event's servers,
// one of each kind. Those before the first fault are only the cluster's start.
std::set<Seq> last_changes(const TraceQueries& run, const Record& event, Time until) {
    using enum TraceKind;
    constexpr std::size_t most_own_changes = 2;
    const auto is_own = [&](const Record& change) {
        // A follower has this event also if only its term or its leader changes.
        if (has_kind(change, role_changed))
            return change.node == event.node &&
                   run.view(change.node, change.seq - 1).role != Role{change.label};
        return (change.node == event.node || change.node == event.peer) &&
               of_kind(configured, snapshot_taken, snapshot_loaded, transferring)(change);
    };
    std::map<Kind, Seq> own;
    Seq outside = 0;
    for (const Record& change : run.trace().records) {
        if (change.time > until || change.seq == event.seq) continue;
        if (is_outside_change(run, change)) outside = change.seq;
        if (outside != 0 && is_own(change)) own[change.kind] = change.seq;
    }
    std::set<Seq> changes = own | std::views::values | std::ranges::to<std::set>();
    while (changes.size() > most_own_changes) changes.erase(changes.begin());
    // A server that becomes a follower again may keep something of its last role.
    const Seq role = own[static_cast<Kind>(role_changed)];
    if (changes.contains(role) && Role{run[role].label} == Role::follower) {
        const Seq left = run.last(does(event.node, role_changed).in_term(run[role].term), role - 1);
        if (Role{run[left].label} != Role::follower) changes.insert(left);
    }
    changes.insert(outside);
    changes.erase(0);
    return changes;
}

}  // namespace

std::optional<Statement> changes_before(const TraceQueries& run, Seq event) {
    // The effects of the last step follow it at the same time.
    const Time until = run[std::max(event, StalledCluster(run).last_disturbance)].time;
    std::optional<Statement> statement;
    for (const Seq change : last_changes(run, run[event], until)) {
        const char* form = statement ? " At {0.time}, " : "What had changed: at {0.time}, ";
        if (!statement) statement.emplace(event);
        std::string words = run.index().happened(change).text;
        words.front() = static_cast<char>(std::tolower(words.front()));
        statement->add(form, {run.cite(change)}).say(words);
    }
    return statement;
}

}  // namespace whitewater::explain::decisions
