// Answers questions about the whole cluster: who leads, who votes, and what is committed in fact.
#include "raft/invariants/safety/observed_cluster.hpp"

#include <algorithm>

namespace whitewater::raft {

namespace {

NodeSet voters_in_any(const std::vector<ConfigurationEntry>& configurations) {
    NodeSet voters;
    for (const ConfigurationEntry& entry : configurations)
        voters = voters | entry.configuration.voters();
    return voters;
}

}  // namespace

ObservedCluster::ObservedCluster(const Configuration& first, const Findings& findings)
    : servers(max_nodes + 1), configurations{{{}, first}}, findings_(&findings) {
    for (const NodeId id : NodeSet::first(max_nodes)) {
        server(id).self = id;
        server(id).configuration = first;
    }
}

void ObservedCluster::add_election(const ObservedServer& s) {
    if (election_in(s.term) != nullptr) return;
    const auto after = std::ranges::upper_bound(elections, s.term, {}, &ObservedElection::term);
    elections.insert(after, {s.term, s.self, s.log.tail(committed.last().index), event});
}

const ObservedElection* ObservedCluster::election_in(Term term) const {
    for (auto e = elections.rbegin(); e != elections.rend() && e->term >= term; ++e)
        if (e->term == term) return &*e;
    return nullptr;
}

[[gnu::noinline]] bool ObservedCluster::is_for_winner(CastVote vote) const {
    const ObservedElection* election = election_in(vote.term);
    return election != nullptr && election->leader == vote.candidate;
}

void ObservedCluster::add_entry_without_leader(EntryId entry) {
    if (entry.index != next(first_entries.index) || !findings_->has({Evidence::roles})) return;
    if (elections.empty() || elections.front().term > entry.term) first_entries = entry;
}

// Returns the entry that the leader of that term has at `index`, or will have.
EntryId ObservedCluster::leaders_entry(Term term, Index index) const {
    const ObservedElection* election = election_in(term);
    if (election == nullptr || index > election->log.last().index) return {term, index};
    return entry_at(index > election->log.base() ? election->log : committed, index);
}

// A snapshot can also come from a server that never saved it.
const TermRuns& ObservedCluster::log_up_to(EntryId last) const {
    if (committed.holds(last)) return committed;
    for (const ObservedServer& holder : servers) {
        if (holder.log.holds(last)) return holder.log;
        if (holder.disk.holds(last)) return holder.disk.log();
    }
    return committed;
}

[[gnu::noinline]] NodeSet ObservedCluster::holders_of(EntryId entry) const {
    return NodeSet::first(max_nodes).where(
        [&](NodeId id) { return server(id).log.holds(entry) || server(id).disk.holds(entry); });
}

[[gnu::flatten]] NodeSet ObservedCluster::durable_holders(EntryId entry, NodeSet among) const {
    return among.where([&](NodeId id) { return server(id).disk.holds(entry); });
}

// The checkers take a server's word only for the content of a new entry. Its log tells them which
// entry is in force. Cost: one lookup for each later configuration, and nearly always none.
const ConfigurationEntry& ObservedCluster::configuration_at(const TermRuns& log,
                                                            Index index) const {
    auto found = configurations.rbegin();
    while (found + 1 != configurations.rend() && (found->id.index > index || !log.holds(found->id)))
        ++found;
    return *found;
}

// That is the latest one in its log, or the one on its disk if it switches when the write has
// ended. If it switches when it applies the entry, the checkers have only its word.
const Configuration& ObservedCluster::counted_by(const ObservedServer& s) const {
    const Configuration& latest = configuration_of(s);
    if (s.configuration == latest) return latest;
    const bool is_taken_at_its_word = findings_->is_skipped(Check::latest_configuration);
    return is_taken_at_its_word || s.configuration == saved_by(s) ? s.configuration : latest;
}

// A server may switch to its latest configuration and use it before it says so.
[[gnu::noinline]] bool ObservedCluster::is_majority_for(const ObservedServer& s,
                                                        NodeSet nodes) const {
    return is_majority(nodes, counted_by(s)) || is_majority(nodes, configuration_of(s));
}

NodeSet ObservedCluster::confirmed_copies(const ObservedServer& s, EntryId entry) const {
    return counted_by(s).voters().where([&](NodeId voter) {
        return voter == s.self ? s.disk.holds(entry) : s.followers[voter].durable >= entry.index;
    });
}

bool ObservedCluster::is_committed(const ObservedServer& s, EntryId entry) const {
    if (!findings_->has(committed_log) || committed.holds(entry)) return true;
    if (!findings_->has({Evidence::members})) return false;
    const bool has_majority =
        s.leads_in(entry.term) && is_majority(confirmed_copies(s, entry), counted_by(s));
    return has_majority || term_of_commit(s, entry).has_value();
}

// Returns the term in which the entry became committed, or nullopt if it isn't committed. Also
// returns nullopt unless the entry continues the known committed log.
//
// An entry is committed once no server that lacks it can become leader. That is so (§3.6.3) if
//   - a quorum had it on disk in its own term, or
//   - a quorum had an entry of a later leader on disk in that leader's term, and the leader had
//     this entry, too, or
//   - all voters have it (§3.6.2), or
//   - it is among the first entries that each new server writes by itself.
// If disks or members are unknown, this takes the server's word.
//
// The commits of a leader that counts a majority never get here, so the cost doesn't matter.
[[gnu::noinline]] std::optional<Term> ObservedCluster::term_of_commit(const ObservedServer& s,
                                                                      EntryId entry) const {
    const bool continues_committed_log =
        entry.index > committed.last().index && s.log.holds(entry) && s.log.holds(committed.last());
    if (!continues_committed_log) return std::nullopt;
    // No leader has committed the first entries, so their term of commit is 0.
    if (entry <= first_entries && entry.index <= first_entries.index) return Term{};
    if (!findings_->has({Evidence::disk, Evidence::members})) return s.term;
    if (had_quorum_in_its_term(entry)) return entry.term;
    for (const ObservedElection& later : elections) {
        const bool builds_on_it = later.term > entry.term && later.log.holds(entry);
        // A guest may save its no-op before its status shows that it leads.
        const EntryId first{later.term, next(later.log.last_before(later.term))};
        if (builds_on_it && had_quorum_in_its_term(first)) return later.term;
    }
    if (is_with_all_voters(s, entry)) return std::max(s.term, entry.term);
    return std::nullopt;
}

// Returns true if enough servers had the entry on disk while they were in the entry's term. Each
// had it before it voted in any later term, so it refuses candidates that lack it.
bool ObservedCluster::had_quorum_in_its_term(EntryId entry) const {
    const std::vector<ConfigurationEntry> in_use = configurations_without(entry);
    const NodeSet holders = voters_in_any(in_use).where(
        [&](NodeId id) { return server(id).disk.had_in_its_term(entry); });
    return std::ranges::all_of(in_use, [&](const ConfigurationEntry& members) {
        return quorums.meets_every_election(holders, members.configuration);
    });
}

// Returns true if all voters of `s` have the entry on disk, and no other server can win without it.
// During a change of members, n4 may vote only in another configuration, and lack the entry. Then
// its last entry must not be later, or the holders would vote for it.
bool ObservedCluster::is_with_all_voters(const ObservedServer& s, EntryId entry) const {
    const std::vector<ConfigurationEntry> in_use = configurations_without(entry);
    const NodeSet own = counted_by(s).voters();
    const NodeSet voters = own | voters_in_any(in_use);
    const NodeSet holders = durable_holders(entry, voters);
    for (const NodeId id : voters - holders)
        if (own.contains(id) || server(id).disk.log().last() > entry) return false;
    return std::ranges::all_of(in_use, [&](const ConfigurationEntry& members) {
        return quorums.meets_every_election(holders, members.configuration);
    });
}

// Returns the configurations that a candidate without `entry` could use. To win, it must have the
// committed log. So it uses the committed configuration, or a later one that some log still has,
// perhaps from a leader whose change was never completed.
std::vector<ConfigurationEntry> ObservedCluster::configurations_without(EntryId entry) const {
    const EntryId end = committed.last();
    std::vector<ConfigurationEntry> in_use{configuration_at(committed, end.index)};
    auto later = configurations.end();
    while (later != configurations.begin() && (later - 1)->id > end) --later;
    for (; later != configurations.end() && later->id < entry; ++later)
        if (!holders_of(later->id).is_empty()) in_use.push_back(*later);
    return in_use;
}

bool ObservedCluster::can_commit(NodeSet holders, Index index) const {
    for (const Configuration& members :
         {configuration_at(committed, index).configuration, configurations.back().configuration})
        if (is_majority(holders, members) || quorums.is_declared_enough(holders, members))
            return true;
    return false;
}

NodeSet ObservedCluster::voters_from(Index index) const {
    const Index first = configuration_at(committed, index).id.index;
    NodeSet voters;
    for (const ConfigurationEntry& later : configurations)
        if (later.id.index >= first) voters = voters | later.configuration.voters();
    return voters;
}

}  // namespace whitewater::raft
