// Checks that leaders send, repair, and commit entries, and that followers accept them.
#include "scenarios/advice/duties/model.hpp"

namespace whitewater::scenarios::duties {

namespace {

// Expects the leader to send more entries at once if the follower lacks some and its window has
// room. `last` is the last index of the leader's log.
void expect_entries(Model& model, TrackedServer& server, const Peer& peer, std::uint64_t last) {
    if (!peer.is_replicating || peer.match != peer.max_match) return;
    if (std::max(peer.sent, peer.match) >= last ||
        !model.is_within_timeout(server, peer.last_reply))
        return;
    const bool pipelines = peer.prev != 0 && peer.in_flight.size() < model.raft.inflight &&
                           model.raft.inflight_bytes >= RaftSettings().inflight_bytes &&
                           model.has(Feature::inflight);
    const bool may_wait = peer.is_awaited && !model.has(Feature::inflight);
    if (pipelines || (peer.match >= peer.sent && !may_wait))
        model.expect_in_role(
            "late_entries", server, model.immediate_limit,
            [&peer, seq = model.seq()] { return peer.last_data > seq || !peer.is_replicating; });
}

// Sets what is expected of a leader whose follower has acknowledged new entries. It must send any
// further entries. It must also commit at once if the acknowledged entry is of its own term, and a
// majority now has it (§3.6.2).
void on_acknowledgement(Model& model, TrackedServer& server, Peer& peer) {
    expect_entries(model, server, peer, server.last());
    if (!model.has(Feature::majorities) || !model.is_reported(raft::Evidence::commits)) return;
    if (peer.match <= server.committed || !server.uses_latest_members()) return;
    // A leader may forget the match index of a silent follower.
    NodeSet holders = NodeSet::of(server.id);
    for (const NodeId id : server.others())
        if (server.peer(id).match >= peer.match &&
            model.is_within_timeout(server, server.peer(id).last_reply))
            holders.insert(id);
    if (server.term_at(peer.match) == server.term && server.members.is_met_by(holders))
        model.expect_in_role("late_commits", server, model.immediate_limit,
                             [&server, index = peer.match] { return server.committed >= index; });
}

// Updates the leader's knowledge of a peer from a message of that peer, and expects a reaction. Any
// message that may be an acknowledgment raises `max_match`, the most that the leader can know. Only
// an intact reply raises `match`, the least that it must know. After a rejection of its latest
// append, the leader must retry from an earlier entry at once.
void on_answer_to_leader(Model& model, const TrackedEvent& event, Peer& peer) {
    TrackedServer& server = event.server;
    const TrackedMessage& message = *event.message;
    peer.previous_any_message = peer.last_any_message;
    peer.last_any_message = model.now();
    const bool is_unknown = message.kind == MessageKind::other || message.term == 0;
    if (!is_unknown && (!message.answers_leader() || message.term != server.term)) return;
    if (message.kind != MessageKind::install_snapshot_reply) peer.resends = {long_ago, long_ago};
    const std::uint64_t previous_max_match = peer.max_match;
    if (message.answer == TrackedMessage::Answer::yes)
        peer.max_match = std::max(previous_max_match, message.index);
    // We can't tell what such a message acknowledges, so assume the follower's whole log.
    if (is_unknown || (message.answer == TrackedMessage::Answer::untold && !message.has_details))
        peer.max_match = std::max(previous_max_match, model[event.record.peer].last());
    std::erase_if(peer.in_flight, [&peer](std::uint64_t last) { return last <= peer.max_match; });
    // When a bare heartbeat is answered, a leader may send one more append beyond its window, in
    // case that the earlier ones were lost.
    if (message.index == 0) peer.may_seem_lost = true;
    if (message.answer == TrackedMessage::Answer::no) peer.is_replicating = false;
    // The rest relies on the leader having taken in the reply. It may ignore a peer that was a
    // member before, because the reply could answer a request from that time.
    if (!event.is_intact || is_unknown || peer.was_member_before) return;
    // A follower rejects an append of an earlier term with the current term, so the reply's term
    // doesn't prove that it answers this leader's request.
    const bool is_current = message.request != nullptr && message.request->term == server.term;
    if (message.answer == TrackedMessage::Answer::no && !is_current) return;
    if (!model.is_within_timeout(server, peer.last_reply))
        peer.match = 0;  // the leader may have forgotten it
    peer.last_reply = model.now();
    if (is_current)
        peer.answered_send_time = std::max(peer.answered_send_time, message.request->sent);
    if (message.answer == TrackedMessage::Answer::yes) {
        peer.match = std::max(peer.match, message.index);
        if (message.index == server.last() && event.can_handle_now) peer.caught_up = model.now();
        if (message.index <= previous_max_match) return;
        peer.match_rose_at = model.seq();
        peer.is_replicating = true;
        peer.is_awaited = !model.is_link_steady(server, event.record.peer);
        on_acknowledgement(model, server, peer);
    } else if (message.answer == TrackedMessage::Answer::no && event.can_handle_now &&
               !peer.gets_snapshot && message.request->prev == peer.prev &&
               peer.prev > peer.max_match) {
        // `request` is set, because a rejection that isn't current has returned above.
        // Only the rejection of the latest append demands a retry. The leader may ignore an older
        // one, or one at an index that the follower may already have acknowledged.
        model.expect_in_role("late_repairs", server, model.immediate_limit,
                             [&peer, seq = model.seq()] { return peer.last_backtrack > seq; });
    }
}

// Judges an append that repeats entries which the leader has sent before. A retry after a rejection
// must skip the follower's conflicting term, but not go back further than needed. A repetition is
// needless if it comes too soon, reacts to an outdated rejection, or has entries that the follower
// has acknowledged.
void on_retransmission(Model& model, const TrackedEvent& event, Peer& peer) {
    const TrackedServer& server = event.server;
    const TrackedMessage& message = *event.message;
    const TrackedMessage* cause =
        server.received_from == event.record.peer ? server.cause_of(event.record) : nullptr;
    const bool is_repair = cause != nullptr && cause->answer == TrackedMessage::Answer::no &&
                           cause->request != nullptr && cause->request->prev != 0;
    // compare_logs() has noted the range in which the retry should begin; 0 if there is none.
    if (is_repair && cause->last_common_index != 0 && message.prev < cause->request->prev) {
        const bool skips_too_little =
            message.prev > std::max(cause->highest_retry_prev, peer.max_match);
        model.count_case("slow_repairs", server, {.is_neglected = skips_too_little});
        model.count_case("long_repairs", server,
                         {.is_neglected = message.prev < cause->last_common_index});
    }
    // The rejected append lay beyond all that the leader has sent since it last went back.
    const bool is_outdated = is_repair && cause->request->prev > std::max(peer.sent, peer.prev) &&
                             message.prev >= peer.prev;
    // The third retransmission within a third of a heartbeat, with no answer or fault to prompt it.
    const bool is_hasty =
        model.now() - peer.resends[0] < model.raft.heartbeat / 3 &&
        std::max(server.disturbed_until, peer.last_any_message + model.immediate_limit) <
            peer.resends[0] &&
        server.clock.is_accurate();
    // A new leader sends its first entries twice at the instant of its election.
    const bool is_double = model.now() == server.role_began &&
                           server.disturbed_until < model.now() &&
                           peer.last_any_message < model.now();
    // True if the follower's previous answer is too old to be the one that the leader reacts to.
    // n1 accepts entry 14 and then 15, while n3 waits for a save, or its clock stands still. n3
    // then handles both answers in one batch, and sends entry 15 for the first.
    const Time could_react = std::max(peer.previous_any_message, server.synced);
    const bool has_clear_cause =
        model.now() - could_react > model.immediate_limit && server.clock.is_accurate();
    const bool repeats_acknowledged =
        message.prev < std::min(peer.match, model[event.record.peer].last());
    const bool is_needless =
        is_hasty || is_double || (has_clear_cause && (is_outdated || repeats_acknowledged));
    model.count_case("needless_resends", server,
                     {.is_neglected = server.synced < model.now() && is_needless});
    // Don't time retransmissions that waited for a save. They leave together, however far apart the
    // leader made them.
    if (server.synced < model.now()) peer.resends = {peer.resends[1], model.now()};
    peer.in_flight.clear();
    if (cause == nullptr || cause->answer != TrackedMessage::Answer::yes)
        peer.is_replicating = false;
}

// Checks an append against the settings `inflight` and `batch`. A case counts only where a limit
// matters: when the window is full, or when more entries wait than fit into one message.
void count_limits(Model& model, const TrackedServer& server, Peer& peer,
                  const TrackedMessage& append) {
    // With this backlog, a leader should send several entries at once, unless they are large.
    constexpr std::uint64_t long_backlog = 4;
    constexpr std::uint64_t large_message_bytes = 4096;
    // `in_flight` already includes this append. If no earlier one is left, none can seem lost.
    if (peer.in_flight.size() <= 1 && server.synced < model.now()) peer.may_seem_lost = false;
    if (peer.in_flight.size() >= model.raft.inflight && !peer.may_seem_lost &&
        model.has(Feature::inflight))
        model.count_case("ignored_inflight", server,
                         {.is_neglected = peer.in_flight.size() > model.raft.inflight});
    const std::uint64_t backlog = std::max(server.last(), append.index) - append.prev;
    if (backlog < 2 || !model.has(Feature::batch)) return;
    const std::uint64_t entries = append.index - append.prev;
    if (backlog > model.raft.batch)
        model.count_case("ignored_batch", server, {.is_neglected = entries > model.raft.batch});
    if (backlog >= long_backlog && model.raft.batch > 1 && append.bytes < large_message_bytes)
        model.count_case("small_batches", server, {.is_neglected = entries == 1});
}

// Notes which entries the leader has sent to a peer, and which appends are in flight. If the append
// has entries and names the one before them, it also checks for a needless retransmission, broken
// limits, and an outdated commit index.
void on_append_sent(Model& model, const TrackedEvent& event, Peer& peer) {
    const TrackedServer& server = event.server;
    const TrackedMessage& message = *event.message;
    if (message.index == 0 && message.has_details) return;  // a bare heartbeat
    peer.gets_snapshot = false;
    if (message.index != 0) peer.is_awaited = true;
    // After a long silence, the leader may give up on the unanswered appends, and exceed its
    // window.
    if (!model.is_within_timeout(server, peer.last_reply) ||
        server.slow_sync_ended > peer.last_reply)
        peer.may_seem_lost = true;
    if (message.prev < peer.prev) peer.last_backtrack = model.seq();
    if (message.prev == 0) {  // the beginning of the log, or the adapter doesn't tell
        peer.last_data = model.seq();
        peer.sent = std::max(peer.sent, message.index);
        // Without `prev`, we can't tell new entries from repeated ones, so count only this append.
        peer.in_flight.assign(message.index > peer.max_match ? 1 : 0, message.index);
    } else if (message.index > message.prev) {
        if (message.prev < peer.sent) on_retransmission(model, event, peer);
        peer.last_data = model.seq();
        peer.sent = message.index;
        if (message.index > peer.max_match) peer.in_flight.push_back(message.index);
        count_limits(model, server, peer, message);
        // In some Rafts, only heartbeats carry the commit index.
        if (message.commit != 0)
            model.count_case(
                "stale_commits", server,
                {.is_neglected = message.commit < std::min(server.committed_before, message.prev)});
    }
    peer.prev = message.prev;
}

void on_elected(Model& model, const TrackedServer& server) {
    model.count_done("hasty_step_downs", server);
    if (model.raft.check_quorum) model.count_done("late_step_downs", server);
    if (!server.uses_latest_members()) return;
    model.expect_in_role("silent_leaders", server, model.immediate_limit, [&server] {
        return server.others().all_of(
            [&](NodeId id) { return server.links[id.value].term_as_leader >= server.term; });
    });
}

// Checks that a leader had a reason to step down (§6.2), and that a removed one calls a successor.
void on_step_down(Model& model, const TrackedServer& server) {
    const bool leaves_after_removal = !server.is_voter() && server.is_settled() &&
                                      server.highest_term_heard <= server.leading.term;
    if (leaves_after_removal && model.has(Feature::transfers) &&
        model.is_within_timeout(server, server.reached_by_quorum(&Peer::last_reply, model.now())) &&
        server.disturbed_until < server.members_began)
        model.expect("missed_handovers", server, model.immediate_limit,
                     [&server] { return server.leading.last_timeout_now != 0; });
    // Don't judge a step down with another reason: a newer term, the leader's removal, a change of
    // members that is under way, or a transfer.
    if (server.highest_term_heard > server.leading.term || !server.is_voter() ||
        server.members.is_joint())
        return;
    if (server.leading.last_timeout_now != 0 || !server.uses_latest_members()) return;
    const Time last_reply =
        std::max(server.reached_by_quorum(&Peer::last_reply, model.now()), server.role_began);
    const bool has_quorum = model.is_within_timeout(server, last_reply) &&
                            model.has(Feature::majorities) &&
                            std::max(server.disturbed_until, server.slow_sync_ended) < last_reply;
    // A leader that resigns on purpose may call its successors only afterwards.
    if (has_quorum || (!model.raft.check_quorum && model.has(Feature::no_check_quorum)))
        model.expect("hasty_step_downs", server, model.immediate_limit,
                     [&server] { return server.leading.last_timeout_now != 0; });
}

}  // namespace

// Passes an event to the checks of leaders: an election, a step down, a new entry or member, or a
// message between the leader and a member. A snapshot, or a message of an unknown kind, counts as
// whatever the leader was expected to send.
void watch_leaders(Model& model, const TrackedEvent& event) {
    TrackedServer& server = event.server;
    // Watchers see an event before the model does, so leads() still tells the old role.
    if (event.is(Trigger::changes_role) &&
        server.leads() != (Role{event.record.label} == Role::leader))
        return server.leads() ? on_step_down(model, server) : on_elected(model, server);
    if (!server.leads()) return;
    // In both events, `record.a` is the index of the entry. A member that the change removes
    // needn't get that entry.
    if (event.is(Trigger::appends) || event.is(Trigger::changes_members))
        for (const NodeId id : server.others())
            if (event.is(Trigger::appends) || event.members.members().contains(id))
                expect_entries(model, server, server.peer(id), event.record.a);
    if (!event.is(Trigger::gets) && !event.is(Trigger::sends)) return;
    if (!server.others().contains(event.record.peer)) return;
    Peer& peer = server.peer(event.record.peer);
    const TrackedMessage& message = *event.message;
    if (event.is(Trigger::gets)) return on_answer_to_leader(model, event, peer);
    if (message.kind == MessageKind::append_entries) return on_append_sent(model, event, peer);
    if (message.kind != MessageKind::install_snapshot && message.kind != MessageKind::other) return;
    peer.last_data = peer.last_backtrack = model.seq();
    peer.is_replicating = false;
    if (message.kind == MessageKind::install_snapshot) peer.in_flight.clear();
}

// Checks that followers answer, accept the entries that match, and commit.

namespace {

// Sets what is expected of a follower that gets an append or a snapshot from a current leader. It
// must always answer. If the message matches its log, it must also acknowledge the entries, and
// adopt the leader's commit index.
void on_replication(Model& model, const TrackedEvent& event) {
    const TrackedServer& server = event.server;
    const TrackedMessage& message = *event.message;
    const Link& link = server.links[event.record.peer.value];
    const sim::Seq seq = model.seq();
    // After a loss, the transport may drop this append before the Raft sees it.
    if (message.kind == MessageKind::append_entries &&
        !model.is_link_steady(server, event.record.peer))
        return;
    model.expect("unanswered_appends", server, model.immediate_limit,
                 [&server, &link, &message, seq] {
                     return link.answered > seq || server.term > message.term;
                 });
    const bool is_append = message.kind == MessageKind::append_entries;
    // The entry that both logs must share: the one before an append, or the last of a snapshot.
    const std::uint64_t shared_index = is_append ? message.prev : message.index;
    const std::uint64_t shared_term = is_append ? message.prev_term : message.last_term;
    // The term 0 means "unknown" on both sides, so two of them prove no match.
    const bool matches_log = shared_term != 0 && server.term_at(shared_index) == shared_term;
    if (!matches_log || message.term != server.term) return;
    // An append without entries gets 0 here, so any acknowledgment will do.
    const std::uint64_t last_new_index = message.index > message.prev ? message.index : 0;
    if (is_append)
        model.expect_in_role(
            "refused_appends", server, model.immediate_limit, [&link, seq, last_new_index] {
                return link.last_grant_or_ack > seq && link.acknowledged >= last_new_index;
            });
    // Expect the follower to advance its commit index, but only up to `prev`, since it may first
    // save the new entries. Skip index 1, because nobody reports the commit of a bootstrap entry.
    const std::uint64_t commit = std::min(message.commit, message.prev);
    if (commit > std::max<std::uint64_t>(server.committed, 1) &&
        model.is_reported(raft::Evidence::commits))
        model.expect_in_role("late_commits", server, model.immediate_limit,
                             [&server, commit] { return server.committed >= commit; });
}

// Compares the two logs when a follower rejects an append, and notes in the rejection where the
// leader should retry (§3.5).
// on_retransmission() judges the retry by these notes. REQUIRES: `rejection.request` is set.
void compare_logs(const TrackedServer& follower, const TrackedServer& leader,
                  TrackedMessage& rejection) {
    const std::uint64_t prev = rejection.request->prev;
    if (!leader.leads() || leader.term != rejection.term) return;
    std::uint64_t last_common_index = std::min(prev, follower.last());
    while (last_common_index > follower.committed &&
           follower.term_at(last_common_index) != leader.term_at(last_common_index))
        --last_common_index;
    // Leave no notes if the leader may have compacted that entry, and needs a snapshot instead. If
    // the logs match at `prev`, there is nothing to repair.
    if (last_common_index <= leader.snapshot || last_common_index == prev) return;
    // Say the follower's entries 5 to 8 have one conflicting term, and it rejects `prev` = 8. The
    // leader should skip that whole term, and retry with a `prev` of at most 4.
    std::uint64_t highest_retry_prev = std::min(prev, follower.last());
    while (highest_retry_prev > last_common_index &&
           follower.term_at(highest_retry_prev) == follower.term_at(prev))
        --highest_retry_prev;
    rejection.last_common_index = last_common_index;
    rejection.highest_retry_prev = highest_retry_prev;
}

}  // namespace

void watch_followers(Model& model, const TrackedEvent& event) {
    const TrackedServer& server = event.server;
    TrackedMessage* message = event.message;
    if (event.is(Trigger::gets) && event.can_handle_now && message->replicates() &&
        message->term >= server.term)
        on_replication(model, event);
    if (event.is(Trigger::sends) && message->answer == TrackedMessage::Answer::no &&
        message->request != nullptr && message->request->prev != 0 &&
        message->request->term == message->term)
        compare_logs(server, model[event.record.peer], *message);
    if (event.is(Trigger::writes))
        model.expect("unsynced_writes", server, model.immediate_limit,
                     [&server, file = event.record.label] { return !server.is_dirty.at(file); });
}

}  // namespace whitewater::scenarios::duties
