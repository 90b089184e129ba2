// Checks how leaders handle requests for transfers (§3.10) and changes of members (§4).
#include "scenarios/advice/duties/model.hpp"

namespace whitewater::scenarios::duties {

namespace {

// Returns true if the leader certainly still has a transfer in progress.
bool is_transferring(const Model& model, const TrackedServer& server) {
    const Time began = server.leading.transfer_began;
    return model.is_within_timeout(server, began) &&
           std::max(server.disturbed_until, server.members_began) < began;
}

// Expects a leader in a transfer to append nothing for the request that it has just got.
void expect_no_entry(Model& model, const TrackedServer& server) {
    model.expect("busy_transfers", server, same_instant, [&server, last = server.last()] {
        return server.last() == last || !server.leads();
    });
}

// Expects the leader to send TimeoutNow at once if its successor has the whole log.
void expect_handover(Model& model, TrackedServer& server) {
    const Peer& successor = server.peer(server.leading.successor);
    if (successor.match != server.last() || !model.is_within_timeout(server, successor.last_reply))
        return;
    model.expect_in_role("late_transfers", server, model.immediate_limit,
                         [&server, seq = server.leading.transfer_seq, last = server.last()] {
                             return server.leading.last_timeout_now > seq || server.last() > last;
                         });
}

// Checks that TimeoutNow goes to a suitable server. A leader that is being removed may hand over
// without a request, but then to the voter with the longest log.
void on_timeout_now_sent(Model& model, TrackedServer& server, NodeId to) {
    // A removed leader may send TimeoutNow after it has stepped down, so don't require leads(). It
    // must have led in this term, or there is no Peer to look at.
    if (server.leading.peers.empty() || server.leading.term != server.term) return;
    server.leading.got_timeout_now.insert(to);
    const Peer& successor = server.peer(to);
    if (server.leads() && server.is_voter() && server.uses_latest_members()) {
        const bool is_late =
            server.leading.transfer_targets.contains(to) && !model.may_be_transferring(server);
        const bool is_behind = std::max(successor.max_match, model[to].last()) < server.last();
        model.count_case("wrong_transfers", server, {.is_neglected = is_late || is_behind});
        // The leader began this transfer itself.
        if (!server.leading.transfer_targets.contains(to))
            server.leading.asked_to_transfer = model.now();
    } else if (!server.is_voter() && !server.leading.transfer_targets.contains(to) &&
               server.synced < model.now()) {
        // Compare the most that the leader can know of its successor with the least that it must
        // know of any responsive voter.
        std::uint64_t longest_match = 0;
        for (const NodeId id : server.members.voters())
            if (model.is_within_timeout(server, server.peer(id).last_reply))
                longest_match = std::max(longest_match, server.peer(id).match);
        model.count_case("wrong_transfers", server,
                         {.is_neglected = successor.max_match < longest_match});
    }
}

// Checks that a new voter had caught up recently when it got its vote (§4.2.1).
void on_promotion(Model& model, TrackedServer& server, const Peer& peer) {
    Time caught_up = peer.last_any_message;
    if (peer.max_match < server.last())
        caught_up = std::min(caught_up, server.log[peer.max_match].appended);
    // A Raft may use a configuration long after it has appended it.
    const Time decided = server.log[server.last_change - 1].appended;
    const Duration lag = model.time_since(server, std::max(caught_up, server.slow_sync_ended));
    const Duration allowed_lag = model.now() - decided + model.raft.election.max * 2;
    model.count_case("early_promotions", server, {.is_neglected = lag > allowed_lag});
}

// Judges a new configuration of a leader. Each new voter must have caught up. If the configuration
// answers a request of this instant, it must move toward the requested voters, and reach them in
// one step if the request was for joint consensus.
void on_members_changed(Model& model, const TrackedEvent& event) {
    TrackedServer& server = event.server;
    if (event.record.term != server.term || server.last_change == 0) return;
    const NodeSet before = server.members.voters();
    const NodeSet after = event.members.new_voters();
    for (const NodeId id : after - before - NodeSet::of(server.id))
        on_promotion(model, server, server.peer(id));
    if (!server.leading.change || server.leading.asked_to_change != model.now() ||
        server.members.is_joint())
        return;
    const NodeSet target = server.leading.change->target.voters();
    // A detour adds a voter that the request doesn't name, or removes one that it names.
    const bool is_detour =
        !(after - before - target).is_empty() || !((before - after) & target).is_empty();
    const bool is_partial = server.leading.change->method == raft::ChangeMembers::Method::joint &&
                            model.has(Feature::joint_consensus) && after != before &&
                            after != target;
    model.count_case("wrong_changes", server,
                     {.is_neglected = is_detour || is_partial || event.members == server.members});
}

}  // namespace

void on_asked_to_transfer(Model& model, TrackedServer& server, NodeId to) {
    if (!server.leads()) return;
    const bool is_unblocked =
        !model.may_be_transferring(server) && model.is_unblocked(server) && server.is_settled();
    server.leading.asked_to_transfer = model.now();
    server.leading.transfer_targets.insert(to);
    server.leading.transfer_began = long_ago;  // a new request may replace the old one
    if (!is_unblocked || to == server.id || !server.members.new_voters().contains(to)) return;
    server.leading.successor = to;
    server.leading.transfer_seq = model.seq();
    server.leading.transfer_began = model.now();
    expect_handover(model, server);
}

// Notes a request to change the members, and expects the leader to append a configuration within a
// heartbeat limit. It expects that only if nothing is in the way: the leader stays a voter, no
// transfer or other change is open, and each new voter is a learner that has caught up.
void on_asked_to_change(Model& model, TrackedServer& server, const raft::ChangeMembers& request) {
    if (!server.leads()) return;
    server.leading.change.reset();
    if (is_transferring(model, server) && model.is_unblocked(server))
        expect_no_entry(model, server);
    if (!model.is_unblocked(server) || !server.is_settled() || server.members.is_joint() ||
        !server.is_voter())
        return;
    server.leading.change = request;
    server.leading.asked_to_change = model.now();
    if (request.target == server.members || model.may_be_transferring(server)) return;
    if (!request.target.voters().contains(server.id)) return;  // a leader needn't remove itself
    // Expect nothing unless each new voter has caught up lately, and under the present members.
    for (const NodeId id : request.target.voters() - server.members.voters()) {
        const Time caught_up = server.peer(id).caught_up;
        if (!server.members.learners().contains(id) ||
            !model.is_within_timeout(server, caught_up) ||
            caught_up <= std::max(server.disturbed_until, server.members_began))
            return;
    }
    model.expect_in_role(
        "ignored_changes", server, model.heartbeat_limit,
        [&server, change = server.last_change] { return server.last_change != change; });
}

// Passes an event to the checks of transfers and changes of members. During a transfer, the leader
// must send TimeoutNow as soon as its successor has caught up, and must not append the writes of
// clients (§3.10).
void watch_requests(Model& model, const TrackedEvent& event) {
    TrackedServer& server = event.server;
    const NodeId peer = event.record.peer;
    // This comes before the test of leads(), because a removed leader may call its successor after
    // it has stepped down.
    if (event.is(Trigger::sends)) {
        const MessageKind kind = event.message->kind;
        if (kind == MessageKind::timeout_now) on_timeout_now_sent(model, server, peer);
        if (kind == MessageKind::timeout_now ||
            (kind == MessageKind::other && server.leading.transfer_targets.contains(peer)))
            server.leading.last_timeout_now = model.seq();
    }
    if (!server.leads()) return;
    // A message of an unknown kind may be a forwarded request for a transfer.
    if (event.gets_unknown_message() && model.has(Feature::transfers))
        server.leading.asked_to_transfer = model.now();
    if (event.is(Trigger::changes_members)) on_members_changed(model, event);
    if (server.leading.transfer_began == long_ago || !is_transferring(model, server)) return;
    // watch_leaders() has already seen this event, and has noted whether it raised the match index.
    if (event.is(Trigger::gets) && event.can_handle_now && peer == server.leading.successor &&
        server.peer(peer).match_rose_at == model.seq())
        expect_handover(model, server);
    if (event.is(Trigger::gets_request) && event.can_handle_now &&
        model.read_of(peer) != event.record.op)
        expect_no_entry(model, server);
}

}  // namespace whitewater::scenarios::duties
