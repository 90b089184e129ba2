// Checks that leaders send entries within their limits, repair logs, and commit.
#include "scenarios/search/budgets/duties/duties.hpp"

namespace whitewater::scenarios::duties {

namespace {

// Expects the leader to send more entries at once if the follower lacks some and its window has
// room. `last` is the last index of the leader's log.
void expect_entries(Model& at, TrackedServer& s, const Peer& peer, std::uint64_t last) {
    if (!peer.is_replicating || peer.match != peer.max_match) return;
    if (std::max(peer.sent, peer.match) >= last || !at.is_within_timeout(s, peer.last_reply))
        return;
    const bool pipelines = peer.prev != 0 && peer.in_flight.size() < at.raft.inflight &&
                           at.raft.inflight_bytes >= RaftSettings().inflight_bytes &&
                           at.has(Feature::inflight);
    const bool may_wait = peer.is_awaited && !at.has(Feature::inflight);
    if (pipelines || (peer.match >= peer.sent && !may_wait))
        at.expect_in_role("late_entries", s, at.immediate_limit, [&peer, seq = at.seq()] {
            return peer.last_data > seq || !peer.is_replicating;
        });
}

void on_acknowledgement(Model& at, TrackedServer& s, Peer& peer) {
    expect_entries(at, s, peer, s.last());
    if (!at.has(Feature::majorities) || !at.is_reported(raft::Evidence::commits)) return;
    if (peer.match <= s.committed || s.members_index < s.last_change) return;
    // A leader may forget the match index of a silent follower.
    NodeSet holders = NodeSet::of(s.id);
    for (const NodeId id : s.others())
        if (s.peer(id).match >= peer.match && at.is_within_timeout(s, s.peer(id).last_reply))
            holders.insert(id);
    if (s.term_at(peer.match) == s.term && s.members.is_met_by(holders))
        at.expect_in_role("late_commits", s, at.immediate_limit,
                          [&s, index = peer.match] { return s.committed >= index; });
}

void on_answer_to_leader(Model& at, const TrackedEvent& event, Peer& peer) {
    TrackedServer& s = event.server;
    const TrackedMessage& m = *event.message;
    peer.previous_any_message = peer.last_any_message;
    peer.last_any_message = at.now();
    const bool is_unknown = m.kind == MessageKind::other || m.term == 0;
    if (!is_unknown && (!m.answers_leader() || m.term != s.term)) return;
    if (m.kind != MessageKind::install_snapshot_reply) peer.resends = {long_ago, long_ago};
    const std::uint64_t before = peer.max_match;
    if (m.answer == TrackedMessage::Answer::yes) peer.max_match = std::max(before, m.index);
    if (is_unknown || (m.answer == TrackedMessage::Answer::untold && !m.has_details))
        peer.max_match = std::max(before, at[event.record.peer].last());
    std::erase_if(peer.in_flight, [&peer](std::uint64_t last) { return last <= peer.max_match; });
    // When a bare heartbeat is answered, a leader may send one more append beyond its window, in
    // case that the earlier ones were lost.
    if (m.index == 0) peer.may_seem_lost = true;
    if (m.answer == TrackedMessage::Answer::no) peer.is_replicating = false;
    if (!event.is_intact || is_unknown || peer.was_member_before) return;
    // A follower rejects an append of an earlier term with the current term, so the reply's term
    // doesn't prove that it answers this leader's request.
    const bool is_current = m.request != nullptr && m.request->term == s.term;
    if (m.answer == TrackedMessage::Answer::no && !is_current) return;
    if (!at.is_within_timeout(s, peer.last_reply))
        peer.match = 0;  // the leader may have forgotten it
    peer.last_reply = at.now();
    if (is_current) peer.answered_send_time = std::max(peer.answered_send_time, m.request->sent);
    if (m.answer == TrackedMessage::Answer::yes) {
        peer.match = std::max(peer.match, m.index);
        if (m.index == s.last() && event.can_handle_now) peer.caught_up = at.now();
        if (m.index <= before) return;
        peer.match_rose_at = at.seq();
        peer.is_replicating = true;
        peer.is_awaited = !at.is_link_steady(s, event.record.peer);
        on_acknowledgement(at, s, peer);
    } else if (m.answer == TrackedMessage::Answer::no && event.can_handle_now && !peer.gets_snapshot &&
               m.request->prev == peer.prev && peer.prev > peer.max_match) {
        at.expect_in_role("late_repairs", s, at.immediate_limit,
                          [&peer, seq = at.seq()] { return peer.last_backtrack > seq; });
    }
}

void on_retransmission(Model& at, const TrackedEvent& event, Peer& peer) {
    const TrackedServer& s = event.server;
    const TrackedMessage& m = *event.message;
    const TrackedMessage* cause =
        s.received_from == event.record.peer ? s.cause_of(event.record) : nullptr;
    const bool is_repair = cause != nullptr && cause->answer == TrackedMessage::Answer::no &&
                           cause->request != nullptr && cause->request->prev != 0;
    if (is_repair && cause->last_common_index != 0 && m.prev < cause->request->prev) {
        at.count("slow_repairs", s, {m.prev > std::max(cause->highest_retry_prev, peer.max_match)});
        at.count("long_repairs", s, {m.prev < cause->last_common_index});
    }
    const bool is_outdated =
        is_repair && cause->request->prev > std::max(peer.sent, peer.prev) && m.prev >= peer.prev;
    const bool is_hasty =
        at.now() - peer.resends[0] < at.raft.heartbeat / 3 &&
        std::max(s.disturbed_until, peer.last_any_message + at.immediate_limit) < peer.resends[0] &&
        s.clock.is_accurate();
    const bool is_double = at.now() == s.role_began && s.disturbed_until < at.now() &&
                           peer.last_any_message < at.now();
    // True if the follower's previous answer is too old to be the one that the leader reacts to.
    // n1 accepts entry 14 and then 15, while n3 waits for a save, or its clock stands still. n3
    // then handles both answers in one batch, and sends entry 15 for the first.
    const Time could_react = std::max(peer.previous_any_message, s.synced);
    const bool is_clear = at.now() - could_react > at.immediate_limit && s.clock.is_accurate();
    const bool has_them = m.prev < std::min(peer.match, at[event.record.peer].last());
    at.count("needless_resends", s,
             {s.synced < at.now() &&
              (is_hasty || is_double || (is_clear && (is_outdated || has_them)))});
    // Don't time retransmissions that waited for a save. They leave together, however far apart the
    // leader made them.
    if (s.synced < at.now()) peer.resends = {peer.resends[1], at.now()};
    peer.in_flight.clear();
    if (cause == nullptr || cause->answer != TrackedMessage::Answer::yes) peer.is_replicating = false;
}

void count_limits(Model& at, const TrackedServer& s, Peer& peer, const TrackedMessage& m) {
    if (peer.in_flight.size() <= 1 && s.synced < at.now()) peer.may_seem_lost = false;
    if (peer.in_flight.size() >= at.raft.inflight && !peer.may_seem_lost &&
        at.has(Feature::inflight))
        at.count("ignored_inflight", s, {peer.in_flight.size() > at.raft.inflight});
    const std::uint64_t backlog = std::max(s.last(), m.index) - m.prev;
    if (backlog < 2 || !at.has(Feature::batch)) return;
    if (backlog > at.raft.batch) at.count("ignored_batch", s, {m.index - m.prev > at.raft.batch});
    if (backlog >= 4 && at.raft.batch > 1 && m.bytes < 4096)
        at.count("small_batches", s, {m.index - m.prev == 1});
}

void on_append_sent(Model& at, const TrackedEvent& event, Peer& peer) {
    const TrackedServer& s = event.server;
    const TrackedMessage& m = *event.message;
    if (m.index == 0 && m.has_details) return;  // a bare heartbeat
    peer.gets_snapshot = false;
    if (m.index != 0) peer.is_awaited = true;
    if (!at.is_within_timeout(s, peer.last_reply) || s.slow_sync_ended > peer.last_reply)
        peer.may_seem_lost = true;
    if (m.prev < peer.prev) peer.last_backtrack = at.seq();
    if (m.prev == 0) {  // the beginning of the log, or the adapter doesn't tell
        peer.last_data = at.seq();
        peer.sent = std::max(peer.sent, m.index);
        peer.in_flight.assign(m.index > peer.max_match ? 1 : 0, m.index);
    } else if (m.index > m.prev) {
        if (m.prev < peer.sent) on_retransmission(at, event, peer);
        peer.last_data = at.seq();
        peer.sent = m.index;
        if (m.index > peer.max_match) peer.in_flight.push_back(m.index);
        count_limits(at, s, peer, m);
        // In some Rafts, only heartbeats carry the commit index.
        if (m.commit != 0)
            at.count("stale_commits", s, {m.commit < std::min(s.committed_before, m.prev)});
    }
    peer.prev = m.prev;
}

void on_elected(Model& at, const TrackedServer& s) {
    at.count("hasty_step_downs", s);
    if (at.raft.check_quorum) at.count("late_step_downs", s);
    if (s.members_index < s.last_change) return;
    at.expect_in_role("silent_leaders", s, at.immediate_limit, [&s] {
        for (const NodeId id : s.others())
            if (s.links[id.value].term_as_leader < s.term) return false;
        return true;
    });
}

// Checks that a leader had a reason to step down (§6.2), and that a removed one calls a successor.
void on_step_down(Model& at, const TrackedServer& s) {
    if (!s.is_voter() && s.is_settled() && s.highest_term_heard <= s.leading.term &&
        at.has(Feature::transfers) &&
        at.is_within_timeout(s, s.of_quorum(&Peer::last_reply, at.now())) &&
        s.disturbed_until < s.members_began)
        at.expect("missed_handovers", s, at.immediate_limit,
                  [&s] { return s.leading.last_timeout_now != 0; });
    if (s.highest_term_heard > s.leading.term || !s.is_voter() || s.members.is_joint()) return;
    if (s.leading.last_timeout_now != 0 || s.members_index < s.last_change) return;
    const Time last_reply = std::max(s.of_quorum(&Peer::last_reply, at.now()), s.role_began);
    const bool has_quorum = at.is_within_timeout(s, last_reply) && at.has(Feature::majorities) &&
                            std::max(s.disturbed_until, s.slow_sync_ended) < last_reply;
    // A leader that resigns on purpose may call its successors only afterwards.
    if (has_quorum || (!at.raft.check_quorum && at.has(Feature::no_check_quorum)))
        at.expect("hasty_step_downs", s, at.immediate_limit,
                  [&s] { return s.leading.last_timeout_now != 0; });
}

}  // namespace

void watch_leaders(Model& at, const TrackedEvent& event) {
    TrackedServer& s = event.server;
    if (event.is(Trigger::changes_role) && s.leads() != (Role{event.record.label} == Role::leader))
        return s.leads() ? on_step_down(at, s) : on_elected(at, s);
    if (!s.leads()) return;
    if (event.is(Trigger::appends) || event.is(Trigger::changes_members))
        for (const NodeId id : s.others())
            if (event.is(Trigger::appends) || event.members.members().contains(id))
                expect_entries(at, s, s.peer(id), event.record.a);
    if (!event.is(Trigger::gets) && !event.is(Trigger::sends)) return;
    if (!s.others().contains(event.record.peer)) return;
    Peer& peer = s.peer(event.record.peer);
    const TrackedMessage& m = *event.message;
    if (event.is(Trigger::gets)) return on_answer_to_leader(at, event, peer);
    if (m.kind == MessageKind::append_entries) return on_append_sent(at, event, peer);
    if (m.kind != MessageKind::install_snapshot && m.kind != MessageKind::other) return;
    peer.last_data = peer.last_backtrack = at.seq();
    peer.is_replicating = false;
    if (m.kind == MessageKind::install_snapshot) peer.in_flight.clear();
}

}  // namespace whitewater::scenarios::duties
