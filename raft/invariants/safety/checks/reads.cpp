// Checks reads without a log entry: a quorum confirms them, or a valid lease covers them.
#include <algorithm>

#include "raft/invariants/safety/checks/subjects.hpp"

namespace whitewater::raft {

// §6.4: a read must see each write that was complete before it. A server that allows one at
// too low an index often has applied more by chance, and then no client notices.
// Cost: one comparison.
void ReadChecker::read_covers_writes(const ServedRead& read) {
    count_comparison(Check::read_covers_writes);
    if (read.index >= read.acknowledged) return;
    report(Check::read_covers_writes, [&] {
        return details({"stale_index", {read.by}},
                       "{} allowed a read at index {}, but the write at index {} had been "
                       "acknowledged to a client before the read arrived.",
                       read.by, read.index, read.acknowledged);
    });
}

void ReadChecker::crashed(const ObservedServer& s) {
    if (s.role == Role::leader) stopped_leading(s.self);
    readers_[s.self].lease_end = {};
}

void ReadChecker::received(const ReceivedMessage& message, std::uint64_t event) {
    std::vector<Receipt>& receipts = readers_[message.to].receipts;
    if (message.from.value >= receipts.size()) receipts.resize(message.from.value + 1);
    Receipt& latest = receipts[message.from.value];
    latest = {event, std::max(latest.sent, message.sent)};
}

// Returns the senders of the messages that have reached `receiver` since the read arrived, or that
// were even sent since then.
NodeSet ReadChecker::senders_to(NodeId receiver, const ServedRead& read, Moment moment) const {
    const std::vector<Receipt>& receipts = readers_[receiver].receipts;
    NodeSet senders;
    for (std::uint32_t sender = 1; sender < receipts.size(); ++sender)
        if (receipts[sender].*moment > read.arrived) senders.insert(node(sender));
    return senders;
}

// Checks that a leader hears from a quorum between the arrival of a read and its answer.
//
// A stale read needs a deposed leader, a newer write, and a client that asks at the right moment.
// The mistake behind it shows much sooner: the leader answers although it has heard from too few
// voters. For example, n1 leads n2 and n3, and has the learner n4. A read arrives, only n4 replies
// to the next heartbeat, and n1 serves the read. n2 might have been elected long ago.
//
// The check doesn't know the protocol, so it counts every message, of any kind and term. It also
// judges when the read is served, which may be well after the leader has confirmed it. Both can
// only make it miss a mistake.

// Returns the servers that may have confirmed the read. The one that serves it may have asked a
// quorum itself. Or it has heard from a server that has led at some time since the read arrived.
NodeSet ReadChecker::leaders_behind(const ServedRead& read) const {
    NodeSet leaders = NodeSet::of(read.by);
    for (const NodeId sender : senders_to(read.by, read, &Receipt::received))
        if (server(sender).role == Role::leader || readers_[sender].led_until >= read.arrived)
            leaders.insert(sender);
    return leaders;
}

// Returns true if nobody can be elected without the leader or one of the senders. With four voters,
// one sender is enough for that. The members may change while a read waits, so each configuration
// counts that the leader has used since that event.
bool ReadChecker::has_confirmed(const ObservedServer& leader, NodeSet senders,
                                std::uint64_t since) const {
    return cluster_.has_used(leader, since, [&](const Configuration& members) {
        return cluster_.quorums.meets_every_election(senders | NodeSet::of(leader.self), members);
    });
}

// Reports a read that was served although no possible leader had heard from a quorum since it
// arrived. §6.4: the leader "issues a new round of heartbeats and waits for their acknowledgments
// from a majority of the cluster". Cost: one pass over the servers for each read.
void ReadChecker::read_is_confirmed(const ServedRead& read) {
    // A Raft that reports leases may rely on them, and exclusive_lease checks those.
    if (read.arrived == 0 || !lease_holders_.is_empty()) return;
    count_comparison(Check::read_is_confirmed);
    const NodeSet leaders = leaders_behind(read);
    const auto is_confirmed_by_messages = [&](Moment moment) {
        return leaders.any_of([&](NodeId id) {
            return has_confirmed(server(id), senders_to(id, read, moment), read.arrived);
        });
    };
    // Only a message that was sent after the read arrived shows that its sender still followed the
    // leader then. If a quorum needs messages that merely arrived later, the report says so.
    if (is_confirmed_by_messages(&Receipt::sent)) return;

    const bool has_heard = is_confirmed_by_messages(&Receipt::received);
    report_with(Check::read_is_confirmed, {{FindingFact::replies_left_earlier, has_heard}}, [&] {
        const NodeSet others = leaders - NodeSet::of(read.by);
        const bool is_own_leader = server(read.by).role == Role::leader || others.is_empty();
        const ObservedServer& leader = server(is_own_leader ? read.by : others.lowest());
        const std::string who = is_own_leader ? "it" : "its leader " + name_of(leader.self);
        if (has_heard)
            return details({"early_reply", {read.by, leader.self}, {}, read.arrived},
                           "{} served a read for which {} counted a message that was sent before "
                           "the read arrived.",
                           read.by, who);
        const NodeSet senders = senders_to(leader.self, read, &Receipt::received);
        const NodeSet voters = leader.configuration.voters();
        const std::string note_on_non_voters =
            (senders - voters).is_empty()
                ? ""
                : " Messages from " + list_of(senders - voters) + " don't count.";
        return details({"no_quorum", {read.by, leader.self}, {}, read.arrived},
                       "{} served a read without a quorum: of the voters {}, {} had heard from {} "
                       "since the read arrived.{}",
                       read.by, voters_in(leader.configuration), who,
                       (senders & voters).is_empty() ? "no other" : only(senders & voters),
                       note_on_non_voters)
            .with_danger("A newer leader may have changed the value.");
    });
}

// Checks leases in true time, whatever the clocks of their holders show.

ViolationDetails ReadChecker::overlap(const char* variant, const ObservedServer& s,
                                      const char* action, NodeId holder) const {
    return details({variant, {s.self, holder}}, "{} {} in term {} while {} had a lease in term {}.",
                   s.self, action, s.term, holder, readers_[holder].lease_term)
        .with_danger(
            fmt::format("{} would answer reads without asking anybody, and miss the writes of {}.",
                        name_of(holder), name_of(s.self)));
}

void ReadChecker::leased(const ObservedServer& s, Time end) {
    readers_[s.self].lease_end = end;
    readers_[s.self].lease_term = s.term;
    if (end <= cluster_.now) return;
    exclusive_lease_of_holders(s);
    lease_holders_.insert(s.self);
}

// §6.4.1: a leader with a lease assumes that no later leader commits anything. This finds the
// overlap even if no client reads during it.
// Cost: one comparison for each server that ever had a lease.
void ReadChecker::exclusive_lease_at_commit(const ObservedServer& s, Term in) {
    for (const NodeId id : lease_holders_ - NodeSet::of(s.self)) {
        const Reader& other = readers_[id];
        count_comparison(Check::exclusive_lease);
        if (other.lease_end <= cluster_.now || other.lease_term >= in) continue;
        report(Check::exclusive_lease,
               [&] { return overlap("commit", s, "committed an entry", id); });
    }
}

void ReadChecker::exclusive_lease_of_holders(const ObservedServer& s) {
    for (const NodeId id : lease_holders_ - NodeSet::of(s.self)) {
        const Reader& other = readers_[id];
        count_comparison(Check::exclusive_lease);
        if (other.lease_end <= cluster_.now) continue;
        const bool is_one_behind =
            std::min(s.term, other.lease_term) < cluster_.committed_in.last().term;
        const Facts facts{{FindingFact::no_commit_between, !is_one_behind}};
        report_with(Check::exclusive_lease, facts,
                    [&] { return overlap("two_leases", s, "had a lease", id); });
    }
}

}  // namespace whitewater::raft
