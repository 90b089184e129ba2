// Decides for each election whether it was needless, and for each leader whether it stayed too
// long.
#include <algorithm>

#include "scenarios/advice/waste/meters.hpp"

namespace whitewater::scenarios::meters {

using kv::TraceKind;
using raft::Role;
using sim::Kind;
using sim::Record;

void Elections::follow(const Record& event) {
    Server& server = servers_[event.node.value];
    if (event.kind == Kind::deliver) {
        on_delivered(event, server);
    } else if (event.kind == Kind::send && at_[event.node].role == Role::leader) {
        on_leader_sent(event, server);
    } else if (event.kind == Kind::send) {
        if (server.timer.leader == nobody ? is_node(event.peer) : event.peer == server.timer.leader)
            server.timer.awaits_send = false;
    } else if (is(event, TraceKind::role_changed)) {
        on_role_changed(event, server);
    } else if (is(event, TraceKind::term_changed)) {
        if (event.cause == server.disruption) ++at_.cost(Waste::disruptions).needless;
        if (server.timer.began < event.time) server.timer.leader = nobody;
    } else if (is(event, TraceKind::ignored)) {
        server.timer = server.timer_before_message;
    } else if (event.kind == Kind::boot ||
               (is(event, TraceKind::voted) && event.peer != nobody && event.peer != event.node)) {
        server.timer = {event.time, nobody};
    }
}

// A Raft that counts ticks may be early by one of them.
bool Elections::is_running(const Timer& timer, Time now) const {
    return !timer.awaits_send &&
           now - timer.began < at_.setup.raft.election.min - at_.setup.raft.heartbeat;
}

void Elections::on_role_changed(const Record& event, Server& server) {
    const Role before = at_[event.node].role;
    const auto role = static_cast<Role>(event.label);
    const bool has_timed_out =
        role == Role::pre_candidate || (role == Role::candidate && before != Role::pre_candidate);
    if (has_timed_out && at_[event.node].is_punctual && at_.setup.nodes > 1) {
        ++at_.cost(Waste::early_elections).all;
        if (is_running(server.timer, event.time)) ++at_.cost(Waste::early_elections).needless;
    }
    if (role == Role::pre_candidate || role == Role::candidate || before == Role::leader)
        server.timer = {event.time, nobody, before != Role::leader};
    if (before == Role::leader && at_.is_healthy(event.time))
        ++at_.cost(Waste::lost_leaders).needless;
    if (role != Role::leader) return;
    ++at_.cost(Waste::lost_leaders).all;
    if (at_.setup.raft.check_quorum) ++at_.cost(Waste::stale_leaders).all;
    server.is_stale = false;
}

void Elections::on_delivered(const Record& event, Server& server) {
    const Situation::Server& state = at_[event.node];
    server.timer_before_message = server.timer;
    if (carries(event, raft::MessageKind::append_entries) && event.term >= state.term)
        server.timer = {event.time, event.peer, true};
    if (carries(event, raft::MessageKind::timeout_now))  // a leader may also resign by itself
        server.timer = {event.time - at_.setup.raft.election.min, nobody};
    if (state.role == Role::leader && !is_client(event.peer)) server.heard[event.peer] = event.time;
    if (!carries(event, raft::MessageKind::request_vote) || event.term <= state.term) return;
    // §4.2.3: a server that hears from a leader ignores candidates.
    const NodeId leader = server.timer.leader;
    const bool has_leader =
        state.role == Role::leader ||
        (leader != nobody && leader != event.peer && is_running(server.timer, event.time));
    if (!has_leader || !at_.setup.raft.check_quorum || !state.is_punctual) return;
    ++at_.cost(Waste::disruptions).all;
    server.disruption = event.seq;
}

void Elections::on_leader_sent(const Record& event, Server& leader) {
    if (!at_.setup.raft.check_quorum || leader.is_stale || !at_[event.node].is_punctual) return;
    const Time long_ago = event.time - at_.setup.raft.election.max * 3;
    if (at_[event.node].role_began > long_ago) return;
    const auto in_contact = std::count_if(leader.heard.begin(), leader.heard.end(),
                                          [&](const auto& peer) { return peer.second > long_ago; });
    leader.is_stale = in_contact < at_.setup.nodes / 2;
    if (leader.is_stale) ++at_.cost(Waste::stale_leaders).needless;
}

}  // namespace whitewater::scenarios::meters
