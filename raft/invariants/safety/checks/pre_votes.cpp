// Checks that a server with pre-vote raises its term only when it may.
//
// A server usually takes its term from a message. So the check judges only the first server of the
// cluster that enters a term, because that one can't have heard of it. It doesn't know the
// protocol, so it counts a granted pre-vote of any term and attempt, and a message of an unknown
// kind may be anything. All of this can only make it miss a mistake.
#include <algorithm>

#include "raft/invariants/safety/checks/subjects.hpp"

namespace whitewater::raft {

// Gives the receiver what the message permits, if sent() has noted it.
void PreVoteChecker::received(const ReceivedMessage& received) {
    Permits& permits = permits_[received.to];
    if (permits.messages.empty() || received.sent > permits.messages.back().sent) return;
    const auto message =
        std::ranges::lower_bound(permits.messages, received.sent, {}, &Permits::Message::sent);
    if (message->sent != received.sent) return;
    if (message->may_grant) permits.pre_votes.insert(received.from);
    permits.is_successor |= message->may_transfer;
}

// Grants that came after the quorum are no reason to begin the term after this one.
void PreVoteChecker::role_changed(const ObservedServer& s, Role before) {
    if (before == Role::candidate && s.role != Role::pre_candidate && s.role != before)
        permits_[s.self].pre_votes = {};
}

// Notes a message that may entitle its receiver to begin a term. A request for votes may also leave
// before the sender's status shows its new term, and then the receiver would seem to be the first.
void PreVoteChecker::sent(const ObservedServer& s, const SentMessage& m) {
    if (m.kind == MessageKind::request_vote && m.term > highest_term_) enters_term(s, m.term);
    const bool is_unknown = m.kind == MessageKind::other;
    const bool may_grant = is_unknown || (m.kind == MessageKind::pre_vote_reply && !m.refuses);
    const bool may_transfer = is_unknown || m.kind == MessageKind::timeout_now;
    if ((may_grant || may_transfer) && permits_[m.to].has_pre_vote &&
        !is_skipped(Check::pre_vote_first))
        permits_[m.to].messages.push_back({cluster_.event, may_grant, may_transfer});
}

// A TimeoutNow outlasts a term that the server has merely adopted, because that message itself may
// bring the term.
[[gnu::noinline]] void PreVoteChecker::enters_term(const ObservedServer& s, Term term) {
    Permits& permits = permits_[s.self];
    if (term > highest_term_) {
        pre_vote_first(s, term);
        highest_term_ = term;
        permits.is_successor = false;
    }
    permits.pre_votes = {};
    permits.since = cluster_.event;
}

// Returns a leader whose term a majority of its voters is still in, or nobody.
NodeId PreVoteChecker::leader_with_majority(const ObservedServer& other_than) const {
    for (const ObservedServer& leader : cluster_.servers) {
        if (leader.role != Role::leader || leader.self == other_than.self) continue;
        NodeSet in_its_term;
        for (const NodeId id : leader.configuration.voters() - NodeSet::of(other_than.self))
            if (server(id).term == leader.term) in_its_term.insert(id);
        if (cluster_.is_majority_for(leader, in_its_term)) return leader.self;
    }
    return nobody;
}

// §9.6: a server first asks whether it could win, so that it doesn't depose a healthy leader with a
// term that it has raised while it was cut off. Term 0 is exempt, because many Rafts leave it when
// they write their first configuration. Cost: a few sets of bits for each new term.
void PreVoteChecker::pre_vote_first(const ObservedServer& s, Term term) {
    const Permits& permits = permits_[s.self];
    if (!permits.has_pre_vote || s.term == Term{}) return;
    count_comparison(Check::pre_vote_first);
    const NodeSet granted = permits.pre_votes | NodeSet::of(s.self);
    const auto is_won_in = [granted](const Configuration& c) { return is_majority(granted, c); };
    if (permits.is_successor || cluster_.has_used(s, permits.since, is_won_in)) return;
    const NodeId leader = leader_with_majority(s);
    const Facts facts{{FindingFact::deposes_nobody, leader == nobody},
                      {FindingFact::led_that_term, s.elected_in == s.term}};
    report_with(Check::pre_vote_first, facts, [&] {
        const bool is_retry = s.role == Role::candidate;
        return details({is_retry ? "after_election" : "no_quorum", {s.self, leader}},
                       "{} raised its term from {} to {} without winning a {}: of the voters {}, "
                       "{} had granted it one.",
                       s.self, s.term, term, is_retry ? "new pre-vote" : "pre-vote",
                       voters_in(s.configuration),
                       permits.pre_votes.is_empty() ? "no other" : only(permits.pre_votes))
            .with_danger(fmt::format("That term deposes the leader {} when it hears of it.",
                                     name_of(leader)));
    });
}

}  // namespace whitewater::raft
