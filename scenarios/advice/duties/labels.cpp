// Compares what a Raft reports with what it does. A wrong report blinds the checks.
#include "scenarios/advice/duties/duties.hpp"

namespace whitewater::scenarios::duties {

namespace {

bool contradicts_log(const TrackedServer& server, std::uint64_t index, std::uint64_t term) {
    return server.term_at(index) != 0 && server.term_at(index) != term;
}

// Returns true if the fields that the adapter reports for a message contradict its sender's state.
// It accepts doubtful cases, because a message may leave before that state is saved, or long after
// it has changed.
bool is_mislabeled(const TrackedServer& server, const TrackedMessage& message) {
    if (message.replicates()) {
        if (!server.leads() || message.term != server.term || !message.has_details) return false;
        if (message.index > message.prev &&
            contradicts_log(server, message.index, message.last_term))
            return true;
        // A chunk holds the bytes from `offset` to `end` of a snapshot with `size` bytes.
        if (message.kind == MessageKind::install_snapshot)
            return message.offset > message.end || message.end > message.size ||
                   message.end - message.offset > message.bytes;
        const bool has_more_entries_than_bytes =
            message.index != 0 && message.index - message.prev > message.bytes;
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
        return message.offset != request.offset || message.end > request.size;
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
    const bool shows_campaign =
        server.role == Role::pre_candidate || server.role == Role::candidate;
    // A pre-vote shows an election by itself. A vote request may be left over from an earlier role,
    // so it counts only if the election began after the server's last change of role.
    const bool is_new_campaign = request.kind == MessageKind::pre_vote ||
                                 (request.term == server.term && server.leader == nobody &&
                                  server.role_began < server.candidacy.began);
    // n1 asks for pre-votes, and hears from a leader while they wait for a save or a thread.
    const bool may_be_outdated =
        server.was_candidate &&
        model.free_time_since(server, server.role_began) <= model.immediate_limit;
    if (!shows_campaign && is_new_campaign && !may_be_outdated)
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
