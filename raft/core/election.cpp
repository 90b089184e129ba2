// How a cluster chooses its leader: pre-votes, votes, and the requests that a server ignores.
#include "raft/core/raft.hpp"

namespace whitewater::raft {

// -- The candidate's side -------------------------------------------------------------------------

// §3.4: a server that has heard from no leader for an election timeout starts an election.
void Raft::timeout() {
    if (settings_.pre_vote == Switch::on)
        become_pre_candidate();
    else
        become_candidate();
}

// PreVote, §9.6: "a candidate only increments its term if it first learns from a majority of the
// cluster that they would be willing to grant the candidate their votes". Its term and its vote
// stay as they are, so nothing is written.
void Raft::become_pre_candidate() {
    role_ = PreCandidate{};
    observe(ObservationKind::role_changed);
    draw_election_timeout();
    restart_election_timer();
    request_votes(VoteKind::pre_vote);
    count_pre_vote(settings_.self);
}

// §3.4: "a follower increments its current term and transitions to candidate state. It then votes
// for itself". persisted() counts this vote once it is durable.
void Raft::become_candidate(Occasion occasion) {
    hard_state_ = {next(hard_state_.term), settings_.self};
    hard_state_changed_ = true;
    role_ = Candidate{{}, hard_state_token()};
    observe(ObservationKind::term_changed);
    observe(ObservationKind::role_changed);
    observe(ObservationKind::voted).peer = settings_.self;
    timeouts_drawn_ = 0;
    draw_election_timeout();
    restart_election_timer();
    request_votes(VoteKind::vote, occasion);
}

// A candidate asks for votes only after its own vote is durable. If it crashed and forgot that
// vote, it could vote for another candidate in the same term.
void Raft::request_votes(VoteKind kind, Occasion occasion) {
    const bool is_vote = kind == VoteKind::vote;
    const Term term = is_vote ? hard_state_.term : next(hard_state_.term);
    const Token after = is_vote ? hard_state_token() : Token{};
    for (NodeId peer : (peers_ & configuration().voters()))
        send<RequestVote>(peer, after) = {kind, term, log_.last(), occasion == Occasion::transfer};
}

void Raft::count_pre_vote(NodeId voter) {
    NodeSet& votes = std::get<PreCandidate>(role_).votes;
    votes.insert(voter);
    if (configuration().is_met_by(votes)) become_candidate();
}

[[gnu::noinline]] void Raft::count_vote(NodeId voter) {
    NodeSet& votes = std::get<Candidate>(role_).votes;
    if (votes.contains(voter)) return;  // the network delivered it twice
    votes.insert(voter);
    observe(ObservationKind::vote_received).peer = voter;
    if (configuration().is_met_by(votes)) become_leader();
}

// §3.4. The new leader appends a no-op immediately. With it, the leader can commit entries of
// earlier terms (§3.6.2) and learns which entries are committed (§6.4) without waiting for a
// client.
void Raft::become_leader() {
    Leader leading;
    add_followers(leading, peers_);
    leading.lease = Lease(settings_);
    leading.heartbeat_due = peers_.is_empty() ? LocalTime::never() : now_ + settings_.heartbeat;
    role_ = std::move(leading);
    observe(ObservationKind::role_changed).peer = settings_.self;

    auto& leader_role = std::get<Leader>(role_);
    leader_role.first_own = append_to_log({hard_state_.term, EntryKind::noop, {}}).index;
    for (NodeId peer : peers_) replicate(leader_role, peer);
}

void Raft::handle_request_vote_reply(NodeId from, const RequestVoteReply& m) {
    // A granted pre-vote carries the term that this server asked about but hasn't entered. Any
    // other reply may carry a newer term.
    const bool is_granted_pre_vote =
        m.kind == VoteKind::pre_vote && m.answer == VoteAnswer::granted;
    if (!is_granted_pre_vote) update_term(m.term);

    if (drop_stale_reply(from, m.term)) return;
    if (m.answer == VoteAnswer::refused) return;
    if (m.kind == VoteKind::vote && std::holds_alternative<Candidate>(role_))
        return count_vote(from);
    if (m.kind == VoteKind::pre_vote && std::holds_alternative<PreCandidate>(role_) &&
        m.term == next(hard_state_.term))
        count_pre_vote(from);
}

// -- The voter's side -----------------------------------------------------------------------------

void Raft::handle_request_vote_request(NodeId from, const RequestVote& m) {
    if (ignores(from, m)) return drop(from, DropReason::sticky);
    if (m.kind == VoteKind::vote) update_term(m.term);

    if (const Refusal refusal = refusal_of_vote(from, m); refusal != Refusal::none) {
        // The refusal carries the voter's own term. A candidate that is behind must learn it, or it
        // would ask for a vote in an old term again and again.
        const Token after = m.kind == VoteKind::vote ? hard_state_token() : Token{};
        send<RequestVoteReply>(from, after) = {m.kind, hard_state_.term, VoteAnswer::refused};
        out_->messages.back().refusal = refusal;
        return react_to_refusal(from, m, refusal);
    }
    const RequestVoteReply granted{m.kind, m.term, VoteAnswer::granted};
    if (m.kind == VoteKind::pre_vote) {
        send<RequestVoteReply>(from) = granted;  // promises nothing, so it need not wait
        return;
    }

    if (hard_state_.vote != from) {
        hard_state_.vote = from;
        hard_state_changed_ = true;
        observe(ObservationKind::voted).peer = from;
    }
    // Other than a follower, only a pre-candidate gets here: candidates and leaders voted for
    // themselves.
    if (!std::holds_alternative<Follower>(role_)) become_follower(nobody);
    restart_election_timer();
    // The reply waits until the vote is durable (Outgoing::after, enforced by
    // kv/replica/replica.cpp). A voter that crashed and forgot its vote could vote again in the
    // same term.
    send<RequestVoteReply>(from, hard_state_token()) = granted;
    promise(Promise::Kind::vote);
}

// An election ends once the server with the best log stands, and the others let it. During a change
// of members, neither is certain, because servers disagree on who the voters are:
//
// - The best log may be that of a learner that has missed its promotion. A candidate that counts it
//   as a voter then needs a vote that it must never get. So a server that isn't a voter stands once
//   if it has refused a vote because of its log, and hears nothing better for an election timeout.
//   That is as safe as any election. It needs a majority of the latest configuration in its log,
//   each voter compares the logs as always, and its own vote doesn't count. The argument of §3.6.3
//   never uses that the winner is a voter. Once its first entry is committed, the voters' logs are
//   as good as its own, and it retires (§4.2.2).
// - A voter doesn't ask a server that it doesn't know as a voter, so that one never learns its term
//   in time. If that one has the better log, the voter waits for its next attempt.
void Raft::react_to_refusal(NodeId candidate, const RequestVote& m, Refusal refusal) {
    const bool must_stand = refusal == Refusal::log_behind && !may_stand();
    const bool must_wait = m.last > log_.last() && !configuration().voters().contains(candidate);
    if (!must_stand && !must_wait) return;
    draw_election_timeout();
    restart_election_timer();
    blocks_candidate_ = must_stand;
}

// A lease relies on more than §4.2.3: the server must stay silent even if it has restarted or heard
// of a later term since.
bool Raft::ignores(NodeId candidate, const RequestVote& m) const {
    if (m.is_transfer) return false;
    if (settings_.reads == ReadMode::lease && now_ - lease_granted_ < settings_.election_min)
        return true;
    return m.term > hard_state_.term && hears_current_leader(candidate, m);
}

// §4.2.3: "if a server receives a RequestVote request within the minimum election timeout of
// hearing from a current leader, it does not update its term or grant its vote". The same holds for
// pre-votes (§9.6).
//
// Without CheckQuorum, only pre-votes are ignored. A leader that lost its majority then never steps
// down by itself, so votes must be able to replace it. So must a candidate whose log proves that a
// later leader existed: the old one may have removed it, and so never hears of its term.
bool Raft::hears_current_leader(NodeId candidate, const RequestVote& m) const {
    const bool may_replace = m.kind == VoteKind::vote || m.last.term > hard_state_.term;
    if (may_replace && settings_.check_quorum == Switch::off) return false;
    if (std::holds_alternative<Leader>(role_)) return true;
    const auto* following = std::get_if<Follower>(&role_);
    if (following == nullptr || following->leader == nobody) return false;
    if (following->leader == candidate) return false;  // it asks for votes, so it no longer leads
    return now_ - following->heard < settings_.election_min;
}

// One vote per term, first come, first served (§3.4), and only for a candidate whose log is at
// least as up to date as the voter's own (§3.6.1). A pre-vote usually asks about a later term, in
// which the server can't have voted.
//
// Learners vote, too. They may have been promoted without knowing it.
Refusal Raft::refusal_of_vote(NodeId candidate, const RequestVote& m) const {
    if (m.term < hard_state_.term) return Refusal::stale_term;
    if (m.last < settings_.joins_after) return Refusal::before_joining;
    const bool has_vote_left =
        m.term > hard_state_.term || hard_state_.vote == nobody || hard_state_.vote == candidate;
    if (!has_vote_left) return Refusal::already_voted;
    return is_up_to_date(m.last, log_.last()) ? Refusal::none : Refusal::log_behind;
}

}  // namespace whitewater::raft
