// Checks how servers vote, and how they react to another term.
#include <utility>

#include "scenarios/advice/duties/duties.hpp"

namespace whitewater::scenarios::duties {

namespace {

// Returns whether the candidate's log is worse than the voter's, or nullopt if that is unknown.
std::optional<bool> is_behind(const TrackedMessage& request, const TrackedServer& voter) {
    if (!request.has_details) return std::nullopt;
    return std::pair(request.last_term, request.index) <
           std::pair(voter.term_at(voter.last()), voter.last());
}

// Sets what is expected of a voter that is asked for a vote or a pre-vote. It must answer unless a
// live leader lets it ignore candidates. It must grant the request if it also still has its vote,
// and the candidate's log is certainly as good as its own.
void on_vote_request(Model& model, const TrackedEvent& event) {
    TrackedServer& server = event.server;
    const TrackedMessage& message = *event.message;
    const NodeId candidate = event.record.peer;
    const bool may_be_behind = is_behind(message, server).value_or(true);
    if (may_be_behind || !model.is_unblocked(server)) server.candidacy.may_block_candidate = true;
    if (!event.can_handle_now || message.term < server.term || server.is_replacement) return;
    const bool is_pre_vote = message.kind == MessageKind::pre_vote;
    if (is_pre_vote && message.term > server.term) model.count_done("binding_pre_votes", server);
    if (!server.is_voter() || !server.members.voters().contains(candidate)) return;

    // §4.2.3: a server that hears from a leader may ignore candidates, except for a successor.
    const Time last_contact = std::max(server.may_have_heard_leader, server.slow_sync_ended);
    const bool has_lost_leader =
        !server.leads() && model.time_since(server, last_contact) > model.raft.election.min * 5 / 4;
    const bool is_free_to_vote = message.is_for_transfer || has_lost_leader;
    // Without CheckQuorum and leases, a live leader is no excuse for ignoring a real vote request.
    const bool must_listen = !is_pre_vote && !model.raft.check_quorum &&
                             model.has(Feature::no_check_quorum) &&
                             model.raft.reads != ReadMethod::lease;
    const Link& link = server.links[candidate.value];
    const sim::Seq seq = model.seq();
    // n3 handles a vote and this request in one batch. The vote makes it the leader.
    const bool may_find_leader = !must_listen && !message.is_for_transfer;
    if (is_free_to_vote || must_listen)
        model.expect("unanswered_votes", server, model.heartbeat_limit,
                     [&link, &server, seq, may_find_leader] {
                         return link.answered > seq || (may_find_leader && server.leads());
                     });
    const bool can_still_vote =
        message.term > server.term || (!is_pre_vote && server.leader == nobody &&
                                       (server.vote == nobody || server.vote == candidate));
    if (!is_free_to_vote || !can_still_vote || may_be_behind) return;
    if (server.leader != nobody && !message.is_for_transfer)
        return;  // a voter with a leader may refuse
    // With priorities, a voter may prefer itself or a third server to this candidate.
    if (model.traits.has_priorities) return;
    // It may have handled another message first, so a newer term, log, or vote also excuses a
    // refusal. is_behind() has a value, because an unknown log has set `may_be_behind`.
    model.expect("refused_votes", server, model.heartbeat_limit,
                 [&server, &link, &message, seq, candidate] {
                     return link.last_grant_or_ack > seq || server.term > message.term ||
                            *is_behind(message, server) ||
                            (server.term == message.term && server.vote != nobody &&
                             server.vote != candidate);
                 });
}

// Checks that a voter refuses a pre-vote if it has a leader, or the candidate can't win (§9.6). It
// may grant one if the candidate's log has a later term, which proves that leader outdated.
void on_pre_vote_reply(Model& model, const TrackedEvent& event) {
    const TrackedServer& server = event.server;
    const TrackedMessage& request = *event.message->request;
    const bool follows = server.heard_from != nobody && server.heard_from != event.record.peer &&
                         server.leader == server.heard_from &&
                         model.is_within_timeout(server, server.heard_leader);
    const bool has_leader = (follows || server.leads()) && request.term > server.term &&
                            request.has_details && request.last_term <= server.term;
    const bool is_hopeless = (request.term != 0 && request.term < server.term) ||
                             is_behind(request, server).value_or(false);
    if ((has_leader || is_hopeless) && !server.has_failed_save)
        model.count_case("lax_pre_votes", server,
                         {.is_neglected = event.message->answer == TrackedMessage::Answer::yes});
}

// Checks that a server tells a stale leader its term, and adopts a newer term (§3.3). It may ignore
// the term in a reply that it no longer waits for.
void on_other_term(Model& model, const TrackedEvent& event) {
    const TrackedServer& server = event.server;
    const TrackedMessage& message = *event.message;
    if (!server.members.members().contains(event.record.peer)) return;
    const Link& link = server.links[event.record.peer.value];
    if (message.term < server.term && message.replicates())
        model.expect("untold_terms", server, model.heartbeat_limit,
                     [&link, &message, seq = model.seq()] {
                         return link.answered > seq && link.term > message.term;
                     });
    const bool campaigns = server.role == Role::candidate || server.role == Role::pre_candidate;
    const bool is_awaited = message.answers_vote()
                                ? campaigns && message.answer == TrackedMessage::Answer::no
                                : message.answers_leader() && server.leads();
    // The refusal of a pre-vote may repeat the term that was asked about.
    const bool is_echo =
        message.kind == MessageKind::pre_vote_reply && message.term != message.senders_term;
    const bool is_timely_reply = is_awaited && model.now() - message.sent < model.raft.heartbeat &&
                                 model.now() - link.sent_at < model.heartbeat_limit;
    if (message.term > server.term && !is_echo && (message.replicates() || is_timely_reply))
        model.expect("ignored_terms", server, model.immediate_limit,
                     [&server, &message, was_leader = server.leads()] {
                         return server.term >= message.term || (was_leader && !server.leads());
                     });
}

}  // namespace

// Passes vote requests, answers to pre-votes, and messages of another term to their checks. Also
// checks that a request for a pre-vote doesn't raise its receiver's term, which is the point of
// PreVote (§9.6).
void watch_voters(Model& model, const TrackedEvent& event) {
    const TrackedServer& server = event.server;
    const TrackedMessage* message = event.message;
    if (event.is(Trigger::gets)) {
        if (message->asks_for_vote()) on_vote_request(model, event);
        if (event.can_handle_now && message->term != server.term) on_other_term(model, event);
    } else if (event.is(Trigger::sends)) {
        if (message->kind == MessageKind::pre_vote_reply && message->request != nullptr)
            on_pre_vote_reply(model, event);
    } else if (event.is(Trigger::changes_term)) {
        const TrackedMessage* cause = server.cause_of(event.record);
        // If n1 is in term 5 and says so in its request, n2 only catches up by entering term 5.
        // Another message with that term, or a TimeoutNow, would also explain the new term.
        if (cause != nullptr && cause->kind == MessageKind::pre_vote &&
            cause->term > cause->senders_term && cause->term == event.record.term &&
            server.highest_term_heard < cause->term && server.role == Role::follower &&
            server.candidacy.timeout_now_term < server.term)
            model.count_neglected("binding_pre_votes", server);
    }
}

}  // namespace whitewater::scenarios::duties
