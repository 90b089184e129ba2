// Compares what a Raft reports with what it does. A wrong report blinds the checks.
#include "scenarios/search/budgets/duties/duties.hpp"

namespace whitewater::scenarios::duties {

namespace {

bool contradicts_log(const TrackedServer& s, std::uint64_t index, std::uint64_t term) {
    return s.term_at(index) != 0 && s.term_at(index) != term;
}

// Returns true if the fields that the adapter reports for a message contradict its sender's state.
// It accepts doubtful cases, because a message may leave before that state is saved, or long after
// it has changed.
bool is_mislabeled(const TrackedServer& s, const TrackedMessage& m) {
    if (m.replicates()) {
        if (!s.leads() || m.term != s.term || !m.has_details) return false;
        if (m.index > m.prev && contradicts_log(s, m.index, m.last_term)) return true;
        if (m.kind == MessageKind::install_snapshot)
            return m.offset > m.end || m.end > m.size || m.end - m.offset > m.bytes;
        return contradicts_log(s, m.prev, m.prev_term) ||
               (m.index != 0 && m.index - m.prev > m.bytes);
    }
    if (m.asks_for_vote())
        return m.has_details && s.role == Role::candidate && m.term == s.term &&
               (m.index != s.last() || contradicts_log(s, m.index, m.last_term));
    if (m.request == nullptr || m.term == 0) return false;
    const TrackedMessage& request = *m.request;
    if (m.kind == MessageKind::install_snapshot_reply && m.has_details && request.has_details)
        return m.offset != request.offset || m.end > request.size;
    if (m.answer != TrackedMessage::Answer::yes || m.kind == MessageKind::pre_vote_reply) return false;
    return m.index > std::max(s.last(), request.index) ||

           (request.prev > s.last() && m.index >= request.prev);
}

void expect_status_after_message(Model& at, const TrackedEvent& event) {
    TrackedServer& s = event.server;
    const TrackedMessage& m = *event.message;
    const NodeId from = event.record.peer;
    if (m.replicates() && m.term >= s.term && s.leader != from)
        at.expect("wrong_status", s, at.immediate_limit, [&s, &m, from] {
            const bool is_learner = !s.is_voter() && s.members.learners().contains(s.id);
            const bool follows =
                s.role == Role::learner || (s.role == Role::follower && !is_learner);
            return s.term > m.term || (follows && s.leader == from);
        });
    if (!s.leads() || !m.answers_leader() || m.answer != TrackedMessage::Answer::yes) return;
    const Peer& peer = s.peer(from);
    if (m.term == s.term && s.term_at(m.index) == s.term && s.term_at(peer.max_match) != s.term &&
        peer.max_match < m.index && !peer.was_member_before && s.members.voters().contains(from) &&
        at.is_link_steady(s, from) && at.is_reported(raft::Evidence::matches))
        at.expect_in_role("wrong_status", s, at.immediate_limit,
                          [&peer, &m] { return peer.reported_match >= m.index; });
}

void expect_role(Model& at, const TrackedServer& s, const TrackedMessage& sent) {
    const bool stands = s.role == Role::pre_candidate || s.role == Role::candidate;
    const bool is_new =
        sent.kind == MessageKind::pre_vote ||
        (sent.term == s.term && s.leader == nobody && s.role_began < s.candidacy.began);
    // n1 asks for pre-votes, and hears from a leader while they wait for a save or a thread.
    const bool is_late =
        s.was_candidate && at.free_time_since(s, s.role_began) <= at.immediate_limit;
    if (!stands && is_new && !is_late)
        at.expect_in_role("wrong_status", s, at.immediate_limit, [&s] {
            return s.leader != nobody && s.may_have_heard_leader >= s.candidacy.began;
        });
}

}  // namespace

void watch_labels(Model& at, const TrackedEvent& event) {
    const TrackedServer& s = event.server;
    if (event.is(Trigger::sends)) {
        if (event.message->has_details)
            at.count("wrong_labels", s, {is_mislabeled(s, *event.message)});
        if (event.message->asks_for_vote()) expect_role(at, s, *event.message);
    }
    if (event.is(Trigger::gets) && event.can_handle_now) expect_status_after_message(at, event);
    if (event.is(Trigger::changes_members) && s.role == Role::learner)
        at.expect("wrong_status", s, at.immediate_limit,
                  [&s] { return s.role != Role::learner || !s.is_voter(); });
}

}  // namespace whitewater::scenarios::duties
