// Checks how servers vote, and how they react to another term.
#include <utility>

#include "scenarios/search/budgets/duties/duties.hpp"

namespace whitewater::scenarios::duties {

namespace {

// Returns whether the candidate's log is worse than the voter's, or nullopt if that is unknown.
std::optional<bool> is_behind(const TrackedMessage& request, const TrackedServer& voter) {
    if (!request.has_details) return std::nullopt;
    return std::pair(request.last_term, request.index) <
           std::pair(voter.term_at(voter.last()), voter.last());
}

void on_vote_request(Model& at, const TrackedEvent& event) {
    TrackedServer& s = event.server;
    const TrackedMessage& m = *event.message;
    const NodeId candidate = event.record.peer;
    const bool may_be_behind = is_behind(m, s).value_or(true);
    if (may_be_behind || !at.is_unblocked(s)) s.candidacy.may_block_candidate = true;
    if (!event.can_handle_now || m.term < s.term || s.is_replacement) return;
    const bool is_pre_vote = m.kind == MessageKind::pre_vote;
    if (is_pre_vote && m.term > s.term) at.count("binding_pre_votes", s);
    if (!s.is_voter() || !s.members.voters().contains(candidate)) return;

    // §4.2.3: a server that hears from a leader may ignore candidates, except for a successor.
    const Time last_reply = std::max(s.may_have_heard_leader, s.slow_sync_ended);
    const bool is_unblocked = m.is_for_transfer || (!s.leads() && at.time_since(s, last_reply) >
                                                                      at.raft.election.min * 5 / 4);
    const bool must_listen = !is_pre_vote && !at.raft.check_quorum &&
                             at.has(Feature::no_check_quorum) && at.raft.reads != ReadMethod::lease;
    const Link& link = s.links[candidate.value];
    const sim::Seq seq = at.seq();
    // n3 handles a vote and this request in one batch. The vote makes it the leader.
    const bool may_find_leader = !must_listen && !m.is_for_transfer;
    if (is_unblocked || must_listen)
        at.expect("unanswered_votes", s, at.heartbeat_limit, [&link, &s, seq, may_find_leader] {
            return link.answered > seq || (may_find_leader && s.leads());
        });
    const bool has_vote = m.term > s.term || (!is_pre_vote && s.leader == nobody &&
                                              (s.vote == nobody || s.vote == candidate));
    if (!is_unblocked || !has_vote || may_be_behind) return;
    if (s.leader != nobody && !m.is_for_transfer) return;  // a voter with a leader may refuse
    // With priorities, a voter may prefer itself or a third server to this candidate.
    if (at.traits.has_priorities) return;
    // It may have handled another message first, so a newer term, log, or vote also excuses a
    // refusal.
    at.expect("refused_votes", s, at.heartbeat_limit, [&s, &link, &m, seq, candidate] {
        return link.last_grant_or_ack > seq || s.term > m.term || *is_behind(m, s) ||
               (s.term == m.term && s.vote != nobody && s.vote != candidate);
    });
}

// Checks that a voter refuses a pre-vote if it has a leader, or the candidate can't win (§9.6). It
// may grant one if the candidate's log has a later term, which proves that leader outdated.
void on_pre_vote_reply(Model& at, const TrackedEvent& event) {
    const TrackedServer& s = event.server;
    const TrackedMessage& request = *event.message->request;
    const bool follows = s.heard_from != nobody && s.heard_from != event.record.peer &&
                         s.leader == s.heard_from && at.is_within_timeout(s, s.heard_leader);
    const bool has_leader = (follows || s.leads()) && request.term > s.term &&
                            request.has_details && request.last_term <= s.term;
    const bool is_hopeless =
        (request.term != 0 && request.term < s.term) || is_behind(request, s).value_or(false);
    if (has_leader || is_hopeless)
        at.count("lax_pre_votes", s, {event.message->answer == TrackedMessage::Answer::yes});
}

// Checks that a server tells a stale leader its term, and adopts a newer term (§3.3). It may ignore
// the term in a reply that it no longer waits for.
void on_other_term(Model& at, const TrackedEvent& event) {
    const TrackedServer& s = event.server;
    const TrackedMessage& m = *event.message;
    if (!s.members.members().contains(event.record.peer)) return;
    const Link& link = s.links[event.record.peer.value];
    if (m.term < s.term && m.replicates())
        at.expect("untold_terms", s, at.heartbeat_limit, [&link, &m, seq = at.seq()] {
            return link.answered > seq && link.term > m.term;
        });
    const bool stands = s.role == Role::candidate || s.role == Role::pre_candidate;
    const bool is_awaited = m.answers_vote() ? stands && m.answer == TrackedMessage::Answer::no
                                             : m.answers_leader() && s.leads();
    // The refusal of a pre-vote may repeat the term that was asked about.
    const bool is_echo = m.kind == MessageKind::pre_vote_reply && m.term != m.senders_term;
    if (m.term > s.term && !is_echo &&
        (m.replicates() || (is_awaited && at.now() - m.sent < at.raft.heartbeat &&
                            at.now() - link.sent_at < at.heartbeat_limit)))
        at.expect("ignored_terms", s, at.immediate_limit,
                  [&s, &m, led = s.leads()] { return s.term >= m.term || (led && !s.leads()); });
}

}  // namespace

void watch_voters(Model& at, const TrackedEvent& event) {
    const TrackedServer& s = event.server;
    const TrackedMessage* m = event.message;
    if (event.is(Trigger::gets)) {
        if (m->asks_for_vote()) on_vote_request(at, event);
        if (event.can_handle_now && m->term != s.term) on_other_term(at, event);
    } else if (event.is(Trigger::sends)) {
        if (m->kind == MessageKind::pre_vote_reply && m->request != nullptr)
            on_pre_vote_reply(at, event);
    } else if (event.is(Trigger::changes_term)) {
        const TrackedMessage* cause = s.cause_of(event.record);
        // If n1 is in term 5 and says so in its request, n2 only catches up by entering term 5.
        if (cause != nullptr && cause->kind == MessageKind::pre_vote &&
            cause->term > cause->senders_term && cause->term == event.record.term &&
            s.highest_term_heard < cause->term && s.role == Role::follower &&
            s.candidacy.timeout_now_term < s.term)
            at.count("binding_pre_votes", s, {true});
    }
}

}  // namespace whitewater::scenarios::duties
