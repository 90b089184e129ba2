// Reads the messages of a run, and checks that their labels say what the Raft does.
#include "kv/cluster/observers/server_view.hpp"
#include "kv/cluster/observers/trace_words.hpp"
#include "kv/store/trace_schema.hpp"
#include "scenarios/advice/duties/model.hpp"

namespace whitewater::scenarios::duties {

namespace {

// Copies one detail of a `send` event, such as the previous index of an append, into the message.
void read_detail(const sim::Detail& detail, TrackedMessage& message) {
    using Key = kv::TraceDetail;
    using enum kv::MessageOutcome;
    const auto key = static_cast<Key>(detail.key);
    if (key == Key::outcome) {
        const auto outcome = static_cast<kv::MessageOutcome>(detail.value);
        const bool is_no = outcome == refused || outcome == rejected || outcome == busy;
        message.answer = is_no ? TrackedMessage::Answer::no : TrackedMessage::Answer::yes;
    }
    if (key == Key::prev_index) message.prev = detail.value;
    if (key == Key::prev_term) message.prev_term = detail.value;
    if (key == Key::last_term) message.last_term = detail.value;
    if (key == Key::commit) message.commit = detail.value;
    if (key == Key::offset) message.offset = detail.value;
    if (key == Key::end) message.end = detail.value;
    if (key == Key::size) message.size = detail.value;
    // The transport repeats a message of unknown age, so it can't count as an expected reaction.
    if (key == Key::retransmission) message.sent = long_ago;
    if (key == Key::leader) message.leader = {static_cast<std::uint32_t>(detail.value)};
}

}  // namespace

TrackedEvent Model::read(Trigger what, const sim::Record& record, sim::Details details) {
    seq_ = record.seq;
    TrackedEvent event{what, record, (*this)[record.node]};
    if (what == Trigger::sends || what == Trigger::answers_client) read_sent(event, details);
    if (what == Trigger::gets) read_delivered(event);
    if (what == Trigger::gets_request) event.can_handle_now = is_unblocked(event.server);
    if (what == Trigger::changes_members)
        event.members = raft::Configuration(details.nodes(kv::TraceDetail::voters) & machines,
                                            details.nodes(kv::TraceDetail::learners) & machines,
                                            details.nodes(kv::TraceDetail::old_voters) & machines);
    if (is_node(record.peer) && !machines.contains(record.peer)) event.what = Trigger::nothing;
    return event;
}

// Builds the message of a `send` event, and stores it so that its delivery can find it. Links a
// reply to its request only if that is certain: the request caused this event, and is the only
// unanswered one on its link.
void Model::read_sent(TrackedEvent& event, sim::Details details) {
    const sim::Record& record = event.record;
    const TrackedServer& server = event.server;
    // No delivery looks up an answer to a client, so all such answers share one slot.
    TrackedMessage& message =
        event.is(Trigger::sends) ? messages_.emplace_back() : (to_client_ = {});
    event.message = &message;
    message.seq = seq_;
    message.sent = now_;
    // Adapters can't report the kinds that come after `other`.
    message.kind = std::min(MessageKind{record.label}, MessageKind::other);
    // n2 follows, and passes a chunk of its own snapshot to n3. That doesn't make it n3's leader.
    if (message.kind == MessageKind::install_snapshot && !server.leads() &&
        server.leading.term != record.term)
        message.kind = MessageKind::other;
    message.term = record.term;
    message.senders_term = server.term;
    message.index = record.a;
    message.bytes = record.b;
    message.may_be_damaged = !damage_faults_.empty();
    // n2 fetches after its entry 7. That says neither yes nor no, so n2 may have the whole log.
    const bool is_fetch = kv::last_term_of_fetch(record, details).has_value();
    has_seen_fetch_ = has_seen_fetch_ || is_fetch;
    message.has_details = !details.is_empty() && !is_fetch;
    for (const sim::Detail& detail : details) read_detail(detail, message);
    if (!event.is(Trigger::sends)) return;
    if (by_seq_.size() <= seq_) by_seq_.resize(2 * seq_ + 1);
    by_seq_[seq_] = &message;
    message.previous = server.links[record.peer.value].sent;
    if (message.sent == long_ago)
        event.what = Trigger::nothing;  // the transport resent it, not the server
    message.is_for_transfer =
        message.kind == MessageKind::request_vote && message.term == server.candidacy.transfer_term;
    const TrackedMessage* cause = server.cause_of(record);
    if (cause == nullptr || server.received_from != record.peer) return;
    const bool is_fitting_reply = cause->replicates()
                                      ? message.answers_leader()
                                      : cause->asks_for_vote() && message.answers_vote();
    if (is_fitting_reply && server.links[record.peer.value].unanswered == 1)
        message.request = cause;
}

// Finds the message of a `deliver` event, and decides whether the server must react to it. It
// needn't if the message may be damaged, is a copy, was overtaken, or belongs to an RPC that its
// transport may have given up.
void Model::read_delivered(TrackedEvent& event) {
    const sim::Record& record = event.record;
    event.message = record.msg < by_seq_.size() ? by_seq_[record.msg] : nullptr;
    if (event.message == nullptr) {
        event.what = Trigger::nothing;
        return;
    }
    const TrackedMessage& message = *event.message;
    Link& link = event.server.links[record.peer.value];
    const bool may_have_timed_out = uses_rpcs() && now_ - message.sent > raft.election.min / 2;
    // If the message sent before this one isn't the newest to arrive, the link has lost, repeated,
    // or reordered one.
    if (message.previous != link.newest_received || may_have_timed_out)
        link.last_loss_or_delay = now_;
    // The network delivers this message, but after a loss, the transport may discard it unread.
    const bool may_be_dropped = uses_rpcs() && (message.replicates() || message.answers_leader()) &&
                                !is_link_steady(event.server, record.peer);
    event.is_intact = !message.may_be_damaged && !may_be_dropped && message.term != 0 &&
                      message.seq > link.newest_received && message.sent != long_ago;
    event.can_handle_now = event.is_intact && is_unblocked(event.server);
}

// Updates the link for a sent message. If its kind, term, or answer is unknown, it counts as
// whatever reply we expect of the server, so that we never blame it wrongly.
void Model::follow_sent(const TrackedEvent& event) {
    const TrackedMessage& message = *event.message;
    Link& link = event.server.links[event.record.peer.value];
    event.server.sent = link.sent = seq_;
    link.sent_at = now_;
    if (message.replicates() || message.kind == MessageKind::other)
        link.term_as_leader = std::max(message.term, event.server.term);
    const bool is_reply = message.answers_vote() || message.answers_leader();
    const bool answers_several = link.unanswered > 1;
    if (is_reply) link.unanswered = 0;
    // The reply proves that the server has heard its leader just now only if it answers a request
    // of this term. Otherwise, fall back on the last contact that is certain.
    if (message.answers_leader() && event.record.peer == event.server.leader) {
        const bool answers_this_term =
            message.request != nullptr && message.request->term == message.term;
        event.server.answered_leader = answers_this_term ? now_ : event.server.heard_leader;
    }
    if (!is_reply && message.kind != MessageKind::other) return;
    link.answered = seq_;
    if (message.answer != TrackedMessage::Answer::no) link.last_grant_or_ack = seq_;
    // Granting a vote may restart the election timer.
    if (message.answers_vote() && message.answer != TrackedMessage::Answer::no)
        event.server.quiet_since = now_;
    if (message.answers_vote()) return;
    const std::uint64_t term = is_reply && message.term != 0 ? message.term : event.server.term;
    if (term > link.term) link.acknowledged = 0;
    link.term = std::max(link.term, term);
    if (message.answer == TrackedMessage::Answer::no) return;
    const bool is_index_unclear = message.index == 0 || answers_several;
    link.acknowledged =
        std::max(link.acknowledged, is_index_unclear ? event.server.last() : message.index);
}

// Updates a server for a message that it receives. Any message that may come from a leader moves
// `may_have_heard_leader`, which excuses a server that stays passive. Only an intact append or
// snapshot of a current leader moves `heard_leader`, on which demands are based.
void Model::follow_delivered(const TrackedEvent& event) {
    const TrackedMessage& message = *event.message;
    TrackedServer& server = event.server;
    Link& link = server.links[event.record.peer.value];
    link.newest_received = std::max(link.newest_received, message.seq);
    if (message.replicates() || message.asks_for_vote()) ++link.unanswered;
    server.last_received = is_unblocked(server) ? &message : nullptr;
    server.received_seq = seq_;
    server.received_from = event.record.peer;
    // A pre-vote and its reply may name a term that nobody has entered.
    if (message.kind != MessageKind::pre_vote && message.kind != MessageKind::pre_vote_reply)
        server.highest_term_heard = std::max(server.highest_term_heard, message.term);
    // A refusal, or a message whose term the adapter doesn't report, may have told the server its
    // sender's term.
    if (message.term == 0 || message.answer == TrackedMessage::Answer::no)
        server.highest_term_heard =
            std::max(server.highest_term_heard, (*this)[server.received_from].term);
    if (message.answers_vote() || message.answers_leader()) return;
    // A request for a vote must not restart the election timer. We allow it only if the candidate
    // is no voter in this server's configuration, so that this server can't ask it in turn.
    if (!message.asks_for_vote() || !server.members.voters().contains(server.received_from))
        server.quiet_since = now_;
    if (message.asks_for_vote()) return;
    server.may_have_heard_leader = now_;
    if (!event.can_handle_now || !message.replicates() || message.term < server.term) return;
    server.heard_leader = now_;
    // A newer term changes the server's term next, which would clear `heard_from` anyway.
    server.heard_from = message.term == server.term ? event.record.peer : nobody;
    server.candidacy.attempts = 0;
    server.candidacy.may_block_candidate = false;
}

// Compares what a Raft reports with what it does. A wrong report blinds the checks.

namespace {

bool contradicts_log(const TrackedServer& server, std::uint64_t index, std::uint64_t term) {
    return term != 0 && server.term_at(index) != 0 && server.term_at(index) != term;
}

// Returns true if the fields that the adapter reports for a message contradict its sender's state.
// It accepts doubtful cases, because a message may leave before that state is saved, or long after
// it has changed. An optional field that is 0 may have been omitted, so it contradicts nothing.
bool is_mislabeled(const TrackedServer& server, const TrackedMessage& message) {
    if (message.replicates()) {
        if (!server.leads() || message.term != server.term || !message.has_details) return false;
        if (message.index > message.prev &&
            contradicts_log(server, message.index, message.last_term))
            return true;
        // A chunk holds the bytes from `offset` to `end` of a snapshot with `size` bytes.
        if (message.kind == MessageKind::install_snapshot)
            return (message.size != 0 && message.end > message.size) ||
                   (message.offset != 0 && message.end != 0 &&
                    message.end - message.offset > message.bytes);
        const bool has_more_entries_than_bytes =
            message.index != 0 && message.prev != 0 && message.index - message.prev > message.bytes;
        return contradicts_log(server, message.prev, message.prev_term) ||
               has_more_entries_than_bytes;
    }
    if (message.asks_for_vote())
        return message.has_details && server.role == Role::candidate &&
               message.term == server.term &&
               (message.index != server.last() ||
                contradicts_log(server, message.index, message.last_term));
    // Only replies are left to check, and each is compared with its request.
    if (message.request == nullptr || message.term == 0) return false;
    const TrackedMessage& request = *message.request;
    if (message.kind == MessageKind::install_snapshot_reply && message.has_details &&
        request.has_details)
        return (message.offset != 0 && request.offset != 0 && message.offset != request.offset) ||
               (request.size != 0 && message.end > request.size);
    if (message.answer != TrackedMessage::Answer::yes ||
        message.kind == MessageKind::pre_vote_reply)
        return false;
    // The server may reply before it reports the request's entries, so those count as its own.
    const bool acknowledges_too_much = message.index > std::max(server.last(), request.index);
    const bool accepts_across_gap = request.prev > server.last() && message.index >= request.prev;
    return acknowledges_too_much || accepts_across_gap;
}

// Expects the server's status to reflect the message that it has received. After an append or a
// snapshot, the status must name the sender as the leader. After a voter's first acknowledgment of
// an entry of this term, a leader's status must show that match index.
void expect_status_after_message(Model& model, const TrackedEvent& event) {
    TrackedServer& server = event.server;
    const TrackedMessage& message = *event.message;
    const NodeId from = event.record.peer;
    if (message.replicates() && message.term >= server.term && server.leader != from)
        model.expect("wrong_status", server, model.immediate_limit, [&server, &message, from] {
            const bool is_learner =
                !server.is_voter() && server.members.learners().contains(server.id);
            const bool follows =
                server.role == Role::learner || (server.role == Role::follower && !is_learner);
            return server.term > message.term || (follows && server.leader == from);
        });
    if (!server.leads() || !message.answers_leader() ||
        message.answer != TrackedMessage::Answer::yes)
        return;
    const Peer& peer = server.peer(from);
    // watch_leaders() runs after this check, so `max_match` doesn't include this reply yet.
    const bool is_first_match_of_term =
        message.term == server.term && server.term_at(message.index) == server.term &&
        server.term_at(peer.max_match) != server.term && peer.max_match < message.index;
    const bool must_count_reply = !peer.was_member_before &&
                                  server.members.voters().contains(from) &&
                                  model.is_link_steady(server, from);
    if (is_first_match_of_term && must_count_reply && model.is_reported(raft::Evidence::matches))
        model.expect_in_role("wrong_status", server, model.immediate_limit,
                             [&peer, &message] { return peer.reported_match >= message.index; });
}

// Expects a server that asks for votes to report the role of a candidate, unless it hears from a
// leader first.
void expect_role(Model& model, const TrackedServer& server, const TrackedMessage& request) {
    // A pre-vote shows an election by itself. A vote request may be left over from an earlier role,
    // so it counts only if the election began after the server's last change of role.
    const bool is_new_campaign = request.kind == MessageKind::pre_vote ||
                                 (request.term == server.term && server.leader == nobody &&
                                  server.role_began < server.candidacy.began);
    // n1 asks for pre-votes, and hears from a leader while they wait for a save or a thread.
    const bool may_be_outdated =
        server.was_candidate &&
        model.free_time_since(server, server.role_began) <= model.immediate_limit;
    if (!kv::is_campaigning(server.role) && is_new_campaign && !may_be_outdated)
        model.expect_in_role("wrong_status", server, model.immediate_limit, [&server] {
            return server.leader != nobody &&
                   server.may_have_heard_leader >= server.candidacy.began;
        });
}

}  // namespace

void watch_labels(Model& model, const TrackedEvent& event) {
    const TrackedServer& server = event.server;
    if (event.is(Trigger::sends)) {
        if (event.message->has_details)
            model.count_case("wrong_labels", server,
                             {.is_neglected = is_mislabeled(server, *event.message)});
        if (event.message->asks_for_vote()) expect_role(model, server, *event.message);
    }
    if (event.is(Trigger::gets) && event.can_handle_now) expect_status_after_message(model, event);
    if (event.is(Trigger::changes_members) && server.role == Role::learner)
        model.expect("wrong_status", server, model.immediate_limit,
                     [&server] { return server.role != Role::learner || !server.is_voter(); });
}

}  // namespace whitewater::scenarios::duties
