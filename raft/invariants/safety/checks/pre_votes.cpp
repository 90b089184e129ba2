// Checks that a server with pre-vote raises its term only when it may.
//
// A server usually takes its term from a message. So the check judges only the first server of the
// cluster that enters a term, because that one can't have heard of it. It doesn't know the
// protocol, so it counts a granted pre-vote of any term and attempt, and a message of an unknown
// kind may be anything. All of this can only make it miss a mistake.
#include <algorithm>

#include "raft/invariants/safety/checkers.hpp"
#include "raft/invariants/safety/checks/sentences.hpp"

namespace whitewater::raft {

void ElectionPermits::receive(NodeId sender, std::uint64_t sent) {
    if (messages.empty() || sent > messages.back().sent) return;
    const auto message =
        std::ranges::partition_point(messages, [sent](const Message& m) { return m.sent < sent; });
    if (message->sent != sent) return;
    if (message->may_grant) pre_votes.insert(sender);
    is_successor |= message->may_transfer;
}

// Notes a message that may entitle its receiver to begin a term. A request for votes may also leave
// before the sender's status shows its new term, and then the receiver would seem to be the first.
void Checkers::sent_with_pre_vote(ObservedServer& s, const SentMessage& m) {
    if (m.kind == MessageKind::request_vote && m.term > highest_term_) enters_term(s, m.term);
    const bool is_unknown = m.kind == MessageKind::other;
    const bool may_grant = is_unknown || (m.kind == MessageKind::pre_vote_reply && !m.refuses);
    const bool may_transfer = is_unknown || m.kind == MessageKind::timeout_now;
    if ((may_grant || may_transfer) && server(m.to).has_pre_vote &&
        !is_skipped(Check::pre_vote_first))
        server(m.to).permits.messages.push_back({event_, may_grant, may_transfer});
}

// A TimeoutNow outlasts a term that the server has merely adopted, because that message itself may
// bring the term.
[[gnu::noinline]] void Checkers::enters_term(ObservedServer& s, Term term) {
    if (term > highest_term_) {
        pre_vote_first(s, term);
        highest_term_ = term;
        s.permits.is_successor = false;
    }
    s.permits.pre_votes = {};
    s.permits.since = event_;
}

// Returns a leader whose term a majority of its voters is still in, or nobody.
NodeId Checkers::leader_with_majority(const ObservedServer& other_than) const {
    for (const ObservedServer& leader : servers_) {
        if (leader.role != Role::leader || leader.self == other_than.self) continue;
        NodeSet in_its_term;
        for (const NodeId id : leader.configuration.voters() - NodeSet::of(other_than.self))
            if (servers_[id.value].term == leader.term) in_its_term.insert(id);
        if (is_majority_for(leader, in_its_term)) return leader.self;
    }
    return nobody;
}

// §9.6: a server first asks whether it could win, so that it doesn't depose a healthy leader with a
// term that it has raised while it was cut off. Term 0 is exempt, because many Rafts leave it when
// they write their first configuration. Cost: a few sets of bits for each new term.
void Checkers::pre_vote_first(const ObservedServer& s, Term term) {
    if (!s.has_pre_vote || s.term == Term{}) return;
    count_comparison(Check::pre_vote_first);
    const NodeSet granted = s.permits.pre_votes | NodeSet::of(s.self);
    const auto is_won_in = [granted](const Configuration& c) { return is_majority(granted, c); };
    if (s.permits.is_successor || has_used(s, s.permits.since, is_won_in)) return;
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
                       s.permits.pre_votes.is_empty() ? "no other" : only(s.permits.pre_votes))
            .with_danger(fmt::format("That term deposes the leader {} when it hears of it.",
                                     name_of(leader)));
    });
}

}  // namespace whitewater::raft
