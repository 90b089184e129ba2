// Looks for signs that an adapter mishandles timers. The Raft may be at fault, too, so the result
// is only a hint, and fails no run.
#include "scenarios/run/observers/timer_watch.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace whitewater::scenarios {

// How often a suspicious pattern must occur for a hint. A correct server may show one once or
// twice.
constexpr int suspicious_count = 10;
constexpr std::size_t equal_draws = 4;

// Updates the signs of a mishandled timer after one step of a server: ticks without time passing, a
// timer that clients' requests postpone, and elections that come too early. `input` is null if the
// step had none. timer_hint() reads these signs later.
void TimerWatch::note(const raft::Settings& settings, LocalTime now, const raft::Input* input,
                      const raft::Effects& effects) {
    using namespace raft;
    // get_if() returns null for a null `input`, which holds_alternative() could not take.
    if (std::get_if<DeadlinePassed>(input) != nullptr) {
        instant_ticks = now == last_tick ? instant_ticks + 1 : 0;
        last_tick = now;
        postponed = 0;
    }
    // A follower rightly moves its timer for a heartbeat, and a leader for a proposal that it sends
    // on. But a client's request is no reason for a follower to wait longer.
    if (std::get_if<Propose>(input) != nullptr || std::get_if<ReadRequest>(input) != nullptr)
        if (!leads && effects.deadline > due && effects.deadline != LocalTime::never()) ++postponed;
    due = effects.deadline;
    if (std::get_if<Packet>(input) != nullptr) has_heard = true;
    syncs += static_cast<int>(effects.syncs.size());
    if (std::get_if<Synced>(input) != nullptr) --syncs;
    for (const FileChange& change : effects.file_changes) syncs += change.is_sync() ? 1 : 0;
    // n1 and n2 rightly begin an election every 20 ms if they are asked to hand over that often.
    if (std::get_if<TransferLeadership>(input) != nullptr) early_elections = 0;
    for (const Observation& observation : effects.observations) {
        if (observation.kind == ObservationKind::role_changed)
            leads = observation.role == raft::Role::leader;
        if (observation.kind != ObservationKind::voted || observation.peer != settings.self)
            continue;
        // The server has voted for itself, so an election begins. A count that has become
        // suspicious stays, so that a timely election doesn't hide it from timer_hint().
        if (early_elections < suspicious_count)
            early_elections =
                now < last_candidacy + settings.election_min / 2 ? early_elections + 1 : 0;
        if (waits.size() < equal_draws) waits.push_back(now - last_candidacy);
        last_candidacy = now;
    }
}

// Returns a sentence about a likely mistake in an adapter's timers, or "". It looks for a server
// that ticks without end, campaigns too early, or gets no tick, and for voters that all draw the
// same timeouts. Such mistakes look like a stall of the Raft.
std::string timer_hint(const TimerWatches& servers, const kv::Cluster& cluster) {
    const auto& settings = cluster.settings().raft;
    const char* const rounding = ". Check whether a division rounds a timeout down to 0.";
    NodeSet voters;  // those that have heard from another server
    for (const NodeId id : cluster.up()) {
        const TimerWatch& server = servers[id.value];
        if (server.instant_ticks >= suspicious_count * suspicious_count)
            return name_of(id) + " keeps asking for a tick at a time that has come" + rounding;
        if (server.early_elections >= suspicious_count)
            return fmt::format("{} began {} elections in a row long before its timeout of {}{}",
                               name_of(id), server.early_elections, to_text(settings.election_min),
                               rounding);
        // The remaining signs are about the election timer, which only a voter needs.
        if (!cluster.membership().used_by(id).voters().contains(id)) continue;
        if (server.has_heard) voters.insert(id);
        // A tick is overdue only after twice the longest election timeout.
        if (cluster.world().local_time(id) < server.last_tick + settings.election_max * 2) continue;
        if (server.postponed >= suspicious_count)
            return name_of(id) +
                   " got no tick, because its next_tick_us kept moving with the "
                   "requests of clients. Report a fixed time, and not now plus an interval.";
        // A server that waits for its disk has no deadline either.
        if (server.due == LocalTime::never() && server.syncs == 0 && cluster.leader_count() == 0)
            return name_of(id) + " got no tick, because it has no timer and no next_tick_us.";
    }
    // Equal timeouts can only explain a cluster without a leader, in which voters split the vote.
    if (voters.size() < 2 || cluster.leader_count() > 0) return {};
    // n1 and n2 both draw 212 ms, but each starts its timer after a sync of 1 to 4 ms. With `raft
    // election 150ms..150ms`, equal timeouts are what the scenario asks for, so none count as
    // close.
    const auto are_close = [&](Duration a, Duration b) {
        return std::max(a - b, b - a) < (settings.election_max - settings.election_min) / 16;
    };
    const std::vector<Duration>& first_waits = servers[(*voters.begin()).value].waits;
    for (const NodeId id : voters)
        if (const std::vector<Duration>& its_waits = servers[id.value].waits;
            its_waits.size() < equal_draws ||
            !std::equal(its_waits.begin(), its_waits.end(), first_waits.begin(), are_close))
            return {};
    return names_of(voters) +
           " began their elections at the same moments. Check that each draws "
           "from its own seed, and that no division rounds the range of timeouts down to 0.";
}

}  // namespace whitewater::scenarios
