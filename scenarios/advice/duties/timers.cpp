// Checks that servers begin elections, send heartbeats, and step down on time.
#include "scenarios/advice/duties/duties.hpp"

namespace whitewater::scenarios::duties {

namespace {

// Checks that a leader with CheckQuorum steps down when no quorum has answered for two election
// timeouts (§6.2). A leader that stays is counted only once in its term.
void look_at_quorum(Model& model, TrackedServer& server) {
    if (!model.raft.check_quorum || server.leading.is_stale || !model.has(Feature::majorities))
        return;
    const Time heard_quorum = server.reached_by_quorum(&Peer::last_any_message, model.now());
    const Time waiting_since =
        std::max({heard_quorum, server.role_began, server.members_began, server.slow_sync_ended});
    const Duration limit = model.raft.election.max * 2 + model.heartbeat_limit;
    server.leading.is_stale =
        model.is_unblocked(server) && model.time_since(server, waiting_since) > limit;
    if (server.leading.is_stale) model.count_neglected("late_step_downs", server);
}

}  // namespace

// Counts a late election if the server has been quiet for longer than its longest timeout. Only its
// first two attempts count, because it may back off. Some libraries ignore our maximum, and use
// twice the minimum.
void look_at_election_timer(Model& model, TrackedServer& server) {
    const int attempts = server.candidacy.attempts;
    if (!server.is_voter() || server.is_replacement || attempts > 1 ||
        server.members_index < server.last_change)
        return;
    const Duration longest = std::max(model.raft.election.max, model.raft.election.min * 2);
    const int backoff = attempts == 0 ? 1 : 4;
    if (model.free_time_since(server, server.quiet_since) <=
        longest * backoff + model.immediate_limit)
        return;
    model.count_neglected("late_elections", server);
    server.quiet_since = model.now();
}

// Checks what a server must do without being prompted. A server that doesn't lead must start an
// election in time. A leader must keep its quorum, finish a committed change of members, and send
// heartbeats.
void look_at_timers(Model& model, TrackedServer& server) {
    if (!server.leads()) return look_at_election_timer(model, server);
    look_at_quorum(model, server);
    // The change is committed, so the leader must now leave the joint configuration, or step down
    // if it is no longer a voter.
    if (server.is_settled() && (server.members.is_joint() || !server.is_voter()))
        model.expect_in_role(
            "unfinished_changes", server, model.heartbeat_limit,
            [&server, change = server.last_change] { return server.last_change != change; });
    // A leader may try less often to reach a member that doesn't answer.
    Time oldest_send = Time::never();
    for (const NodeId id : server.others()) {
        const Time sent = std::max(server.links[id.value].sent_at, server.peer(id).added);
        if (server.peer(id).last_reply >= sent) oldest_send = std::min(oldest_send, sent);
    }
    if (oldest_send != Time::never())
        model.count_case(
            "late_heartbeats", server,
            {.is_neglected = model.free_time_since(server, oldest_send) > model.heartbeat_limit});
}

}  // namespace whitewater::scenarios::duties
