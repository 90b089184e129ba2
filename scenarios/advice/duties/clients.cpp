// Checks how servers treat clients: redirects (§6.2), reads (§6.4), and leases (§6.4.1).
#include "scenarios/advice/duties/model.hpp"

namespace whitewater::scenarios::duties {

namespace {

// Returns a test that becomes true once any server answers the client after the present event.
auto is_answered_predicate(const Model& model, NodeId client) {
    return [&model, client, seq = model.seq()] { return model.answer_to(client) > seq; };
}

// Returns true if the leader has a lease, or has enough recent replies to claim one. The round of
// heartbeats that a follower has answered may have begun a heartbeat interval before that message.
bool could_hold_lease(const Model& model, const TrackedServer& server) {
    if (server.leading.lease_end > model.now() + model.immediate_limit &&
        server.clock.changed < server.role_began)
        return true;
    if (server.leading.asked_to_transfer != long_ago || server.members.voters().size() < 2)
        return false;
    const Time round_began = server.reached_by_quorum(&Peer::answered_send_time, model.now()) -
                             model.raft.heartbeat * 11 / 10;
    const Duration timeout = model.raft.election.min;
    const Duration lease_length = timeout - timeout * model.raft.drift_bound.ppm / Ratio::one;
    const Time last_interruption = std::max(
        {server.role_began, server.members_began, server.disturbed_until, server.slow_sync_ended});
    return round_began > last_interruption && model.now() - round_began < lease_length * 3 / 4;
}

Time last_member_added(const TrackedServer& server) {
    Time last = long_ago;
    for (const Peer& peer : server.leading.peers) last = std::max(last, peer.added);
    return last;
}

// Handles a read that arrives at a leader, and adds it to the open reads. A leader with a lease
// must answer at once. With ReadIndex, the leader must begin to ask a quorum.
void on_read(Model& model, const TrackedEvent& event) {
    TrackedServer& server = event.server;
    LeaderState& leading = server.leading;
    const NodeId client = event.record.peer;
    const bool is_ready =
        event.can_handle_now && server.is_settled() && model.has(Feature::majorities);
    if (is_ready && model.raft.reads == ReadMethod::lease && could_hold_lease(model, server))
        model.expect_in_role("unused_leases", server, model.immediate_limit,
                             is_answered_predicate(model, client));
    // A read must start a round of heartbeats at once only if no earlier round is open. Otherwise,
    // it may wait for that round to end, or for a lost RPC to time out.
    const bool must_start_round = is_ready && model.raft.reads == ReadMethod::index &&
                                  leading.reads.empty() &&
                                  (!model.uses_rpcs() || model.is_faultless()) &&
                                  server.reached_by_quorum(&Peer::answered_send_time, model.now()) >
                                      std::max(leading.last_open_read, last_member_added(server));
    if (must_start_round)
        model.expect_in_role("late_reads", server, model.immediate_limit,
                             [&server, seq = model.seq()] { return server.sent > seq; });
    // A read that may wait gets its round with the next heartbeat at the latest.
    const Time round = must_start_round ? model.now() : model.now() + model.heartbeat_limit;
    leading.reads.push_back(
        {.client = client, .op = event.record.op, .arrived = model.now(), .round = round});
}

// Expects the leader to answer its oldest open read once a quorum has replied to that read's round
// of heartbeats. Each read is checked only once.
void on_confirmation(Model& model, TrackedServer& server) {
    LeaderState::Read& read = server.leading.reads.front();
    if (!server.is_settled() || !model.has(Feature::majorities) || !model.is_unblocked(server) ||
        server.reached_by_quorum(&Peer::answered_send_time, model.now()) < read.round)
        return;
    if (std::max({server.disturbed_until, server.slow_sync_ended, server.members_began}) <
        read.arrived)
        model.expect_in_role("late_reads", server, model.immediate_limit,
                             is_answered_predicate(model, read.client));
    read.round = Time::never();
}

// Notes a read that a follower should serve with the help of its leader. In a run without faults,
// expects a successful answer within a heartbeat limit and four round trips.
void on_read_at_follower(Model& model, TrackedServer& server) {
    const TrackedServer& leader = model[server.heard_from];
    if (!model.raft.follower_reads || !model.has(Feature::follower_reads)) return;
    // n1 gets the first heartbeat of n3 and then a read, and handles both in one batch. It then
    // changes its term or its leader, but it has not lost the leader that it asks.
    const bool has_handled_heartbeat =
        server.highest_term_heard <= server.term && server.leader == server.heard_from;
    if (has_handled_heartbeat) server.readers.push_back(server.received_from);
    if (!model.is_faultless() || !leader.leads() || !leader.is_settled() ||
        !leader.others().contains(server.id))
        return;
    // The duty also ends if a fault comes, the leader changes its state, or the follower is behind
    // in committing and so may have to wait.
    model.expect_in_role(
        "unused_follower_reads", server, model.heartbeat_limit + model.longest_round * 4,
        [&model, &server, &leader, seq = model.seq()] {
            return server.last_client_success > seq || !model.is_faultless() ||
                   leader.last_state_change > seq || server.committed < leader.committed;
        });
}

// Handles a client's request. A leader must serve a read, and must not append a command while it
// has too many uncommitted entries. A follower that knows its leader must send something at once:
// an answer, or the forwarded request.
void on_request(Model& model, const TrackedEvent& event) {
    TrackedServer& server = event.server;
    server.last_received = nullptr;
    // answers_at_once() compares the cause of an answer with this event. 0 matches no request.
    server.received_seq = event.can_handle_now ? model.seq() : 0;
    server.received_from = event.record.peer;
    const bool is_read = model.read_of(server.received_from) == event.record.op;
    if (server.leads()) {
        model.count_done("refused_requests", server);
        if (is_read) on_read(model, event);
        // Only our own Raft is known to obey this limit. A commit makes room, and so ends the duty.
        if (model.has(Feature::own_raft) &&
            server.last() >= server.committed + model.raft.uncommitted)
            model.expect_in_role("ignored_overload", server, same_instant,
                                 [&server, last = server.last(), commit = server.committed] {
                                     return server.last() == last || server.committed > commit;
                                 });
        // If the client has given this operation up, we no longer know whether it was a read. It
        // may have started a round, so stop assuming that the leader has no open reads.
        if (!model.is_current(server.received_from, event.record.op))
            server.leading.last_open_read = Time::never();
    } else if (event.can_handle_now && server.heard_from != nobody &&
               model.is_within_timeout(server, server.heard_leader)) {
        if (is_read) on_read_at_follower(model, server);
        model.expect_in_role("ignored_requests", server, model.immediate_limit,
                             [&server, seq = model.seq()] { return server.sent > seq; });
    }
}

// Returns true if the leader surely has room for another request. Only our Raft obeys
// `uncommitted`. A guest may have any limit, so it must have nothing pending.
bool has_room(const Model& model, const TrackedServer& server) {
    if (model.has(Feature::own_raft))
        return server.last() - server.committed < model.raft.uncommitted;
    return server.last() == server.committed && server.leading.reads.empty();
}

// Returns true if the server sends this answer in the step in which it got the client's request.
bool answers_at_once(const TrackedEvent& answer) {
    return answer.record.cause == answer.server.received_seq &&
           answer.record.peer == answer.server.received_from;
}

// Removes the answered read from the leader's open reads, if it is one. A leader that serves a read
// in the same step must have a lease, so its status must report one.
void close_read(Model& model, const TrackedEvent& event) {
    TrackedServer& server = event.server;
    std::vector<LeaderState::Read>& reads = server.leading.reads;
    const auto read = std::ranges::find_if(
        reads, [&](const auto& open_read) { return open_read.op == event.record.op; });
    if (read == reads.end()) return;
    const bool is_served_at_once =
        answers_at_once(event) && event.message->answer == TrackedMessage::Answer::yes;
    if (is_served_at_once && model.raft.reads == ReadMethod::lease &&
        server.members.voters().size() > 1) {
        // If a quorum was heard just now, it may have confirmed this read, so no lease is proven. A
        // single voter needs neither.
        const Time heard_quorum = server.reached_by_quorum(&Peer::last_any_message, model.now());
        if (heard_quorum < model.now() - model.immediate_limit)
            model.count_case("wrong_status", server,
                             {.is_neglected = server.leading.lease_end == Time{}});
    }
    reads.erase(read);
    server.leading.last_open_read = std::max(server.leading.last_open_read, model.now());
}

// Notes an answer to a client, and judges it if it is an immediate refusal. A follower must name
// the leader that it has just heard. A leader needs a reason to refuse, such as a transfer or a
// backlog.
void on_answer_to_client(Model& model, const TrackedEvent& event) {
    TrackedServer& server = event.server;
    const TrackedMessage& message = *event.message;
    if (message.answer == TrackedMessage::Answer::yes) server.last_client_success = model.seq();
    std::erase(server.readers, event.record.peer);
    close_read(model, event);
    if (message.answer != TrackedMessage::Answer::no || !answers_at_once(event)) return;
    if (server.highest_term_heard > server.term) return;  // it may already know a newer leader
    if (!server.leads()) {
        // After a TimeoutNow in this term, the leader is about to change, so any redirect is fine.
        const bool knows_leader = server.heard_from != nobody &&
                                  model.is_within_timeout(server, server.heard_leader) &&
                                  server.candidacy.timeout_now_term < server.term;
        if (knows_leader)
            model.count_case("wrong_redirects", server,
                             {.is_neglected = message.leader != server.heard_from});
    } else if (server.is_settled() && server.is_voter() && !model.may_be_transferring(server) &&
               has_room(model, server)) {
        model.count_neglected("refused_requests", server);
    }
}

// Expects a follower to answer or refuse its pending reads when it loses its leader. Once the
// leader may have sent a read index, the reads only wait for the follower's log, and are exempt.
void watch_readers(Model& model, const TrackedEvent& event) {
    TrackedServer& server = event.server;
    if (event.gets_unknown_message()) server.readers.clear();
    const bool has_other_leader =
        event.is(Trigger::changes_role) && event.record.peer != server.leader;
    if (!has_other_leader && !event.is(Trigger::changes_term)) return;
    for (const NodeId client : server.readers)
        model.expect(
            "abandoned_reads", server, model.heartbeat_limit,
            [&server, leader = server.leader, is_answered = is_answered_predicate(model, client)] {
                return is_answered() || server.leader == leader;
            });
    server.readers.clear();
}

}  // namespace

// Passes requests and answers to their checks, and follows the open reads. A leader must answer a
// read once a quorum has confirmed it, and all open reads soon after it steps down.
void watch_clients(Model& model, const TrackedEvent& event) {
    TrackedServer& server = event.server;
    if (event.is(Trigger::gets_request)) return on_request(model, event);
    if (event.is(Trigger::answers_client)) return on_answer_to_client(model, event);
    if (!server.readers.empty()) watch_readers(model, event);
    // A message of an unknown kind may be a read that a follower has forwarded.
    if (event.gets_unknown_message()) server.leading.last_open_read = Time::never();
    if (!server.leads() || server.leading.reads.empty()) return;
    // A reply has just arrived, and may complete the quorum that confirms a read.
    if (event.is(Trigger::gets) && server.peer(event.record.peer).last_reply == model.now())
        on_confirmation(model, server);
    // `server` still has its role from before this event, and the label holds the new role.
    if (!event.is(Trigger::changes_role) || Role{event.record.label} == Role::leader) return;
    for (const LeaderState::Read& read : server.leading.reads)
        model.expect("abandoned_reads", server, model.heartbeat_limit,
                     is_answered_predicate(model, read.client));
}

}  // namespace whitewater::scenarios::duties
