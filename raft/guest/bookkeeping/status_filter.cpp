// Hides the parts of a guest's status that may be half updated, until its actions confirm them.
#include "raft/guest/bookkeeping/status_filter.hpp"

namespace whitewater::raft::guest {

namespace {

void show_as_follower(ww_status& status, Term term) {
    status.term = term.value;
    status.leader = 0;
    status.lease_end_us = 0;
    if (status.role != WW_LEARNER) status.role = WW_FOLLOWER;
}

}  // namespace

void StatusFilter::sends(const Outgoing& message) {
    last_send_term_ = std::max(last_send_term_, message.term);
    if (message.kind == MessageKind::request_vote)
        last_candidate_term_ = std::max(last_candidate_term_, message.term);
    if (is_from_a_leader(message.kind))
        last_leader_term_ = std::max(last_leader_term_, message.term);
}

// Removes from a status what may be only half updated, so that it causes no false alarm. An old
// role in a new term, or a term behind the saved one, becomes a follower. Votes and match indexes
// are cleared while the server is busy, until its actions show that they belong to this term.
void StatusFilter::filter(RecordedCall::Status& status, const ServerFacts& moment) {
    const Term term{status.fields.term};
    const bool leads = status.fields.role == WW_LEADER;
    const bool is_idle = !moment.is_waiting && moment.now_us >= stall_end_us_;
    // A sole voter sends no messages that show that it leads. But an entry of the term in which it
    // voted for itself does show that.
    const bool has_own_entry =
        moment.saved.term == term && moment.saved.vote == self_ && moment.last_term == term;
    const bool has_led = last_leader_term_ == term || has_own_entry;
    // The last status was that of a leader or a candidate of an earlier term, so the role in this
    // one may be left over.
    if (term > claimed_term_.value_or(term)) old_role_since_us_ = moment.now_us;
    // A server that looks idle may be halfway through a change of term: n1 sets term 2, and waits
    // under its mutex for a thread that sleeps. So wait for a message in that term, or for a
    // timeout.
    const bool has_finished =
        last_send_term_ == term || moment.now_us >= old_role_since_us_.value_or(0) + patience_us_;
    if (!leads || has_led || (is_idle && has_finished)) old_role_since_us_.reset();
    // Count candidates, too, because one may win term 1 and hear of term 2 between two statuses.
    claimed_term_ =
        leads || status.fields.role == WW_CANDIDATE ? std::optional(term) : std::nullopt;

    // A reported term may lag behind the saved one. But one below an earlier report has gone back,
    // which is a bug that must stay visible.
    highest_term_ = std::max(highest_term_.value_or(moment.saved.term), term);
    const bool lags = term < moment.saved.term && term == highest_term_ && !(leads && is_idle);
    if (old_role_since_us_ || lags)
        show_as_follower(status.fields, std::max(term, moment.saved.term));
    if (is_idle) return;
    if (last_candidate_term_ != term) std::ranges::fill(status.votes, 0);
    if (!has_led) std::ranges::fill(status.matches, 0);
}

}  // namespace whitewater::raft::guest
