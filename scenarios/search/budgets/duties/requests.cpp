// Checks how leaders handle requests for transfers (§3.10) and changes of members (§4).
#include "scenarios/search/budgets/duties/duties.hpp"

namespace whitewater::scenarios::duties {

namespace {

bool is_transferring(const Model& at, const TrackedServer& s) {
    const Time began = s.leading.transfer_began;
    return at.is_within_timeout(s, began) && std::max(s.disturbed_until, s.members_began) < began;
}

void expect_no_entry(Model& at, const TrackedServer& s) {
    at.expect("busy_transfers", s, {},
              [&s, last = s.last()] { return s.last() == last || !s.leads(); });
}

void expect_handover(Model& at, TrackedServer& s) {
    const Peer& successor = s.peer(s.leading.successor);
    if (successor.match != s.last() || !at.is_within_timeout(s, successor.last_reply)) return;
    at.expect_in_role("late_transfers", s, at.immediate_limit,
                      [&s, seq = s.leading.transfer_seq, last = s.last()] {
                          return s.leading.last_timeout_now > seq || s.last() > last;
                      });
}

// Checks that TimeoutNow goes to a suitable server. A leader that is being removed may hand over
// without a request, but then to the voter with the longest log.
void on_timeout_now_sent(Model& at, TrackedServer& s, NodeId to) {
    if (s.leading.peers.empty() || s.leading.term != s.term) return;
    s.leading.got_timeout_now.insert(to);
    const Peer& successor = s.peer(to);
    if (s.leads() && s.is_voter() && s.members_index >= s.last_change) {
        const bool is_late = s.leading.transfer_targets.contains(to) && !at.may_be_transferring(s);
        const bool is_behind = std::max(successor.max_match, at[to].last()) < s.last();
        at.count("wrong_transfers", s, {is_late || is_behind});
        // The leader began this transfer itself.
        if (!s.leading.transfer_targets.contains(to)) s.leading.asked_to_transfer = at.now();
    } else if (!s.is_voter() && !s.leading.transfer_targets.contains(to) && s.synced < at.now()) {
        std::uint64_t best = 0;
        for (const NodeId id : s.members.voters())
            if (at.is_within_timeout(s, s.peer(id).last_reply))
                best = std::max(best, s.peer(id).match);
        at.count("wrong_transfers", s, {successor.max_match < best});
    }
}

// Checks that a new voter had caught up recently when it got its vote (§4.2.1).
void on_promotion(Model& at, TrackedServer& s, const Peer& peer) {
    Time caught_up = peer.last_any_message;
    if (peer.max_match < s.last()) caught_up = std::min(caught_up, s.log[peer.max_match].appended);
    // A Raft may use a configuration long after it has appended it.
    const Time decided = s.log[s.last_change - 1].appended;
    at.count("early_promotions", s,
             {at.time_since(s, std::max(caught_up, s.slow_sync_ended)) >
              at.now() - decided + at.raft.election.max * 2});
}

void on_members_changed(Model& at, const TrackedEvent& event) {
    TrackedServer& s = event.server;
    if (event.record.term != s.term || s.last_change == 0) return;
    const NodeSet before = s.members.voters();
    const NodeSet after = event.members.new_voters();
    for (const NodeId id : after - before - NodeSet::of(s.id)) on_promotion(at, s, s.peer(id));
    if (!s.leading.change || s.leading.asked_to_change != at.now() || s.members.is_joint()) return;
    const NodeSet target = s.leading.change->target.voters();
    const bool is_detour =
        !(after - before - target).is_empty() || !((before - after) & target).is_empty();
    const bool is_partial = s.leading.change->method == raft::ChangeMembers::Method::joint &&
                            at.has(Feature::joint_consensus) && after != before && after != target;
    at.count("wrong_changes", s, {is_detour || is_partial || event.members == s.members});
}

}  // namespace

void on_asked_to_transfer(Model& at, TrackedServer& s, NodeId to) {
    if (!s.leads()) return;
    const bool is_unblocked = !at.may_be_transferring(s) && at.is_unblocked(s) && s.is_settled();
    s.leading.asked_to_transfer = at.now();
    s.leading.transfer_targets.insert(to);
    s.leading.transfer_began = long_ago;  // a new request may replace the old one
    if (!is_unblocked || to == s.id || !s.members.new_voters().contains(to)) return;
    s.leading.successor = to;
    s.leading.transfer_seq = at.seq();
    s.leading.transfer_began = at.now();
    expect_handover(at, s);
}

void on_asked_to_change(Model& at, TrackedServer& s, const raft::ChangeMembers& request) {
    if (!s.leads()) return;
    s.leading.change.reset();
    if (is_transferring(at, s) && at.is_unblocked(s)) expect_no_entry(at, s);
    if (!at.is_unblocked(s) || !s.is_settled() || s.members.is_joint() || !s.is_voter()) return;
    s.leading.change = request;
    s.leading.asked_to_change = at.now();
    if (request.target == s.members || at.may_be_transferring(s)) return;
    if (!request.target.voters().contains(s.id)) return;  // a leader needn't remove itself
    for (const NodeId id : request.target.voters() - s.members.voters()) {
        const Time caught_up = s.peer(id).caught_up;
        if (!s.members.learners().contains(id) || !at.is_within_timeout(s, caught_up) ||
            caught_up <= std::max(s.disturbed_until, s.members_began))
            return;
    }
    at.expect_in_role("ignored_changes", s, at.heartbeat_limit,
                      [&s, change = s.last_change] { return s.last_change != change; });
}

void watch_requests(Model& at, const TrackedEvent& event) {
    TrackedServer& s = event.server;
    const NodeId peer = event.record.peer;
    if (event.is(Trigger::sends)) {
        const MessageKind kind = event.message->kind;
        if (kind == MessageKind::timeout_now) on_timeout_now_sent(at, s, peer);
        if (kind == MessageKind::timeout_now ||
            (kind == MessageKind::other && s.leading.transfer_targets.contains(peer)))
            s.leading.last_timeout_now = at.seq();
    }
    if (!s.leads()) return;
    // A message of an unknown kind may be a forwarded request for a transfer.
    if (event.gets_unknown_message() && at.has(Feature::transfers))
        s.leading.asked_to_transfer = at.now();
    if (event.is(Trigger::changes_members)) on_members_changed(at, event);
    if (s.leading.transfer_began == long_ago || !is_transferring(at, s)) return;
    if (event.is(Trigger::gets) && event.can_handle_now && peer == s.leading.successor &&
        s.peer(peer).match_rose_at == at.seq())
        expect_handover(at, s);
    if (event.is(Trigger::gets_request) && event.can_handle_now &&
        at.read_of(peer) != event.record.op)
        expect_no_entry(at, s);
}

}  // namespace whitewater::scenarios::duties
