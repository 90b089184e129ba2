// Checks that only the winner of a term sends its entries and heartbeats.
#include "raft/invariants/safety/checkers.hpp"
#include "raft/invariants/safety/checks/sentences.hpp"

namespace whitewater::raft {

// Reports a server that sends entries or a heartbeat in a term that it hasn't won.
//
// §3.5: a follower lets any append of its term replace its entries, because "a leader creates at
// most one entry with a given log index in a given term". So nobody else may use that term for one.
//
// The rule asks who has won the term, and not who leads now. n1 wins term 2, and steps down for
// term 3. A thread of hashicorp/raft may then still send a heartbeat of term 2, which is no worse
// than one that the network has delayed. But if that thread reads the term again, it sends the log
// of term 2 as that of term 3, and followers obey it.
//
// The rule leaves out snapshots, because their state is committed. MicroRaft's followers send them.
// Cost: one comparison, unless the sender has led a later term.
void Checkers::entries_from_winner(ObservedServer& s, const SentMessage& message) {
    if (message.term == Term{}) return;  // unknown
    count_comparison(Check::entries_from_winner);
    if (s.elected_in == message.term) return;
    const Election* election = election_in(message.term);
    if (election != nullptr && election->leader == s.self) return;

    // A server may have won although no status has shown it as leader. The judge needs to know
    // whether the sender had the votes.
    const NodeSet votes = s.votes_in(message.term).sent | NodeSet::of(s.self);
    const Facts facts{
        {FindingFact::had_the_votes, election == nullptr && is_majority_for(s, votes)}};
    report_with(Check::entries_from_winner, facts, [&] {
        const std::string outcome =
            election == nullptr ? "had not won it" : name_of(election->leader) + " had won it";
        const std::uint64_t won_at = election == nullptr ? 0 : election->event;
        return details({"not_elected", {s.self, message.to}, {}, won_at},
                       "{} sent {} entries or a heartbeat as leader of term {}, but {}.", s.self,
                       message.to, message.term, outcome)
            .with_danger("Followers may replace the real leader's entries by its own.");
    });
}

}  // namespace whitewater::raft
