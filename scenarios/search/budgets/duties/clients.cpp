// Checks how servers treat clients: redirects (§6.2), reads (§6.4), and leases (§6.4.1).
#include "scenarios/search/budgets/duties/duties.hpp"

namespace whitewater::scenarios::duties {

namespace {

auto is_answered_predicate(const Model& at, NodeId client) {
    return [&at, client, seq = at.seq()] { return at.answer_to(client) > seq; };
}

// Returns true if the leader has a lease, or has enough recent replies to claim one. The round of
// heartbeats that a follower has answered may have begun a heartbeat interval before that message.
bool could_hold_lease(const Model& at, const TrackedServer& s) {
    if (s.leading.lease_end > at.now() + at.immediate_limit && s.clock.changed < s.role_began)
        return true;
    if (s.leading.asked_to_transfer != long_ago || s.members.voters().size() < 2) return false;
    const Time began =
        s.of_quorum(&Peer::answered_send_time, at.now()) - at.raft.heartbeat * 11 / 10;
    const Duration timeout = at.raft.election.min;
    const Duration length = timeout - timeout * at.raft.drift_bound.ppm / Ratio::one;
    return began >
               std::max({s.role_began, s.members_began, s.disturbed_until, s.slow_sync_ended}) &&
           at.now() - began < length * 3 / 4;
}

Time last_member_added(const TrackedServer& s) {
    Time last = long_ago;
    for (const Peer& peer : s.leading.peers) last = std::max(last, peer.added);
    return last;
}

void on_read(Model& at, const TrackedEvent& event) {
    TrackedServer& s = event.server;
    LeaderState& leading = s.leading;
    const NodeId client = event.record.peer;
    const bool is_ready = event.can_handle_now && s.is_settled() && at.has(Feature::majorities);
    if (is_ready && at.raft.reads == ReadMethod::lease && could_hold_lease(at, s))
        at.expect_in_role("unused_leases", s, at.immediate_limit,
                          is_answered_predicate(at, client));
    // A read must start a round of heartbeats at once only if no earlier round is open. Otherwise,
    // it may wait for that round to end, or for a lost RPC to time out.
    const bool is_first = is_ready && at.raft.reads == ReadMethod::index && leading.reads.empty() &&
                          (!at.uses_rpcs() || at.is_faultless()) &&
                          s.of_quorum(&Peer::answered_send_time, at.now()) >
                              std::max(leading.last_open_read, last_member_added(s));
    if (is_first)
        at.expect_in_role("late_reads", s, at.immediate_limit,
                          [&s, seq = at.seq()] { return s.sent > seq; });
    leading.reads.push_back(
        {client, event.record.op, at.now(), is_first ? at.now() : at.now() + at.heartbeat_limit});
}

void on_confirmation(Model& at, TrackedServer& s) {
    LeaderState::Read& read = s.leading.reads.front();
    if (!s.is_settled() || !at.has(Feature::majorities) || !at.is_unblocked(s) ||
        s.of_quorum(&Peer::answered_send_time, at.now()) < read.round)
        return;
    if (std::max({s.disturbed_until, s.slow_sync_ended, s.members_began}) < read.arrived)
        at.expect_in_role("late_reads", s, at.immediate_limit,
                          is_answered_predicate(at, read.client));
    read.round = Time::never();
}

void on_read_at_follower(Model& at, TrackedServer& s) {
    const TrackedServer& leader = at[s.heard_from];
    if (!at.raft.follower_reads || !at.has(Feature::follower_reads)) return;
    // n1 gets the first heartbeat of n3 and then a read, and handles both in one batch. It then
    // changes its term or its leader, but it has not lost the leader that it asks.
    const bool has_handled_heartbeat = s.highest_term_heard <= s.term && s.leader == s.heard_from;
    if (has_handled_heartbeat) s.readers.push_back(s.received_from);
    if (!at.is_faultless() || !leader.leads() || !leader.is_settled() ||
        !leader.others().contains(s.id))
        return;
    at.expect_in_role("unused_follower_reads", s, at.heartbeat_limit + at.longest_round * 4,
                      [&at, &s, &leader, seq = at.seq()] {
                          return s.last_client_success > seq || !at.is_faultless() ||
                                 leader.last_state_change > seq || s.committed < leader.committed;
                      });
}

void on_request(Model& at, const TrackedEvent& event) {
    TrackedServer& s = event.server;
    s.last_received = nullptr;
    s.received_seq = event.can_handle_now ? at.seq() : 0;
    s.received_from = event.record.peer;
    const bool is_read = at.read_of(s.received_from) == event.record.op;
    if (s.leads()) {
        at.count("refused_requests", s);
        if (is_read) on_read(at, event);
        if (at.has(Feature::own_raft) && s.last() >= s.committed + at.raft.uncommitted)
            at.expect_in_role("ignored_overload", s, {},
                              [&s, last = s.last(), commit = s.committed] {
                                  return s.last() == last || s.committed > commit;
                              });
        // If the client has given this operation up, we no longer know whether it was a read. It
        // may have started a round, so stop assuming that the leader has no open reads.
        if (!at.is_current(s.received_from, event.record.op))
            s.leading.last_open_read = Time::never();
    } else if (event.can_handle_now && s.heard_from != nobody &&
               at.is_within_timeout(s, s.heard_leader)) {
        if (is_read) on_read_at_follower(at, s);
        at.expect_in_role("ignored_requests", s, at.immediate_limit,
                          [&s, seq = at.seq()] { return s.sent > seq; });
    }
}

// Returns true if the leader surely has room for another request. Only our Raft obeys
// `uncommitted`. A guest may have any limit, so it must have nothing pending.
bool has_room(const Model& at, const TrackedServer& s) {
    if (at.has(Feature::own_raft)) return s.last() - s.committed < at.raft.uncommitted;
    return s.last() == s.committed && s.leading.reads.empty();
}

void on_answer_to_client(Model& at, const TrackedEvent& event) {
    TrackedServer& s = event.server;
    if (event.message->answer == TrackedMessage::Answer::yes) s.last_client_success = at.seq();
    std::erase(s.readers, event.record.peer);
    std::vector<LeaderState::Read>& reads = s.leading.reads;
    const auto read = std::find_if(reads.begin(), reads.end(),
                                   [&](const auto& each) { return each.op == event.record.op; });
    if (read != reads.end()) {
        // A leader that answers a read in the same step must have a lease, so its status must
        // report one.
        if (event.record.cause == s.received_seq && event.record.peer == s.received_from &&
            event.message->answer == TrackedMessage::Answer::yes && at.raft.reads == ReadMethod::lease &&
            s.members.voters().size() > 1 &&
            s.of_quorum(&Peer::last_any_message, at.now()) < at.now() - at.immediate_limit)
            at.count("wrong_status", s, {s.leading.lease_end == Time{}});
        reads.erase(read);
        s.leading.last_open_read = std::max(s.leading.last_open_read, at.now());
    }
    if (event.message->answer != TrackedMessage::Answer::no || event.record.cause != s.received_seq ||
        event.record.peer != s.received_from || s.highest_term_heard > s.term)
        return;
    if (!s.leads()) {
        if (s.heard_from != nobody && at.is_within_timeout(s, s.heard_leader) &&
            s.candidacy.timeout_now_term < s.term)
            at.count("wrong_redirects", s, {event.message->leader != s.heard_from});
    } else if (s.is_settled() && s.is_voter() && !at.may_be_transferring(s) && has_room(at, s)) {
        at.count("refused_requests", s, {true});
    }
}

// Expects a follower to answer or refuse its pending reads when it loses its leader. Once the
// leader may have sent a read index, the reads only wait for the follower's log, and are exempt.
void watch_readers(Model& at, const TrackedEvent& event) {
    TrackedServer& s = event.server;
    if (event.gets_unknown_message()) s.readers.clear();
    const bool has_other_leader = event.is(Trigger::changes_role) && event.record.peer != s.leader;
    if (!has_other_leader && !event.is(Trigger::changes_term)) return;
    for (const NodeId client : s.readers)
        at.expect("abandoned_reads", s, at.heartbeat_limit,
                  [&s, leader = s.leader, is_answered = is_answered_predicate(at, client)] {
                      return is_answered() || s.leader == leader;
                  });
    s.readers.clear();
}

}  // namespace

void watch_clients(Model& at, const TrackedEvent& event) {
    TrackedServer& s = event.server;
    if (event.is(Trigger::gets_request)) return on_request(at, event);
    if (event.is(Trigger::answers_client)) return on_answer_to_client(at, event);
    if (!s.readers.empty()) watch_readers(at, event);
    // A message of an unknown kind may be a read that a follower has forwarded.
    if (event.gets_unknown_message()) s.leading.last_open_read = Time::never();
    if (!s.leads() || s.leading.reads.empty()) return;
    if (event.is(Trigger::gets) && s.peer(event.record.peer).last_reply == at.now())
        on_confirmation(at, s);
    if (!event.is(Trigger::changes_role) || Role{event.record.label} == Role::leader) return;
    for (const LeaderState::Read& read : s.leading.reads)
        at.expect("abandoned_reads", s, at.heartbeat_limit, is_answered_predicate(at, read.client));
}

}  // namespace whitewater::scenarios::duties
