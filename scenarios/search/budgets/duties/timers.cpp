// Checks that servers begin elections, send heartbeats, and step down on time.
#include "scenarios/search/budgets/duties/duties.hpp"

namespace whitewater::scenarios::duties {

namespace {

void look_at_quorum(Model& at, TrackedServer& s) {
    if (!at.raft.check_quorum || s.leading.is_stale || !at.has(Feature::majorities)) return;
    const Time last_reply = std::max({s.of_quorum(&Peer::last_any_message, at.now()), s.role_began,
                                      s.members_began, s.slow_sync_ended});
    s.leading.is_stale = at.is_unblocked(s) && at.time_since(s, last_reply) >
                                                   at.raft.election.max * 2 + at.heartbeat_limit;
    if (s.leading.is_stale) at.count("late_step_downs", s, {true});
}

}  // namespace

// Counts a late election if the server has been quiet for longer than its longest timeout. Only its
// first two attempts count, because it may back off. Some libraries ignore our maximum, and use
// twice the minimum.
void look_at_election_timer(Model& at, TrackedServer& s) {
    const int attempts = s.candidacy.attempts;
    if (!s.is_voter() || s.is_replacement || attempts > 1 || s.members_index < s.last_change)
        return;
    const Duration longest = std::max(at.raft.election.max, at.raft.election.min * 2);
    if (at.free_time_since(s, s.quiet_since) <= longest * (1 + 3 * attempts) + at.immediate_limit)
        return;
    at.count("late_elections", s, {true});
    s.quiet_since = at.now();
}

void look_at_timers(Model& at, TrackedServer& s) {
    if (!s.leads()) return look_at_election_timer(at, s);
    look_at_quorum(at, s);
    if (s.is_settled() && (s.members.is_joint() || !s.is_voter()))
        at.expect_in_role("unfinished_changes", s, at.heartbeat_limit,
                          [&s, change = s.last_change] { return s.last_change != change; });
    // A leader may try less often to reach a member that doesn't answer.
    Time oldest = Time::never();
    for (const NodeId id : s.others()) {
        const Time sent = std::max(s.links[id.value].sent_at, s.peer(id).added);
        if (s.peer(id).last_reply >= sent) oldest = std::min(oldest, sent);
    }
    if (oldest != Time::never())
        at.count("late_heartbeats", s, {at.free_time_since(s, oldest) > at.heartbeat_limit});
}

}  // namespace whitewater::scenarios::duties
