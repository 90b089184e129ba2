// Decides from the servers' disks whether an entry is really committed, whatever a server claims.
#include <algorithm>

#include "raft/invariants/judge/table.hpp"
#include "raft/invariants/safety/checkers.hpp"

namespace whitewater::raft {

namespace {

NodeSet voters_in_any(const std::vector<ConfigurationEntry>& configurations) {
    NodeSet voters;
    for (const ConfigurationEntry& entry : configurations)
        voters = voters | entry.configuration.voters();
    return voters;
}

}  // namespace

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
std::optional<Term> Checkers::term_of_commit(const ObservedServer& s, EntryId entry) const {
    const bool continues_committed_log = entry.index > committed_.last().index &&
                                         s.log.holds(entry) && s.log.holds(committed_.last());
    if (!continues_committed_log) return std::nullopt;
    // No leader has committed the first entries, so their term of commit is 0.
    if (entry <= first_entries_ && entry.index <= first_entries_.index) return Term{};
    if (!has({Evidence::disk, Evidence::members})) return s.term;
    if (had_quorum_in_its_term(entry)) return entry.term;
    for (const Election& later : elections_) {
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
bool Checkers::had_quorum_in_its_term(EntryId entry) const {
    const std::vector<ConfigurationEntry> in_use = configurations_without(entry);
    NodeSet holders;
    for (const NodeId id : voters_in_any(in_use))
        if (servers_[id.value].disk.had_in_its_term(entry)) holders.insert(id);
    for (const ConfigurationEntry& members : in_use)
        if (!quorums_.meets_every_election(holders, members.configuration)) return false;
    return true;
}

// Returns true if all voters of `s` have the entry on disk, and no other server can win without it.
// During a change of members, n4 may vote only in another configuration, and lack the entry. Then
// its last entry must not be later, or the holders would vote for it.
bool Checkers::is_with_all_voters(const ObservedServer& s, EntryId entry) const {
    const std::vector<ConfigurationEntry> in_use = configurations_without(entry);
    const NodeSet own = counted_by(s).voters();
    const NodeSet voters = own | voters_in_any(in_use);
    const NodeSet holders = durable_holders(entry, voters);
    for (const NodeId id : voters - holders)
        if (own.contains(id) || servers_[id.value].disk.log().last() > entry) return false;
    return std::all_of(in_use.begin(), in_use.end(), [&](const ConfigurationEntry& members) {
        return quorums_.meets_every_election(holders, members.configuration);
    });
}

// Returns the configurations that a candidate without `entry` could use. To win, it must have the
// committed log. So it uses the committed configuration, or a later one that some log still has,
// perhaps from a leader whose change was never completed.
std::vector<ConfigurationEntry> Checkers::configurations_without(EntryId entry) const {
    const EntryId end = committed_.last();
    std::vector<ConfigurationEntry> in_use{configuration_at(committed_, end.index)};
    auto later = configurations_.end();
    while (later != configurations_.begin() && (later - 1)->id > end) --later;
    for (; later != configurations_.end() && later->id < entry; ++later)
        if (!holders_of(later->id).is_empty()) in_use.push_back(*later);
    return in_use;
}

NodeSet Checkers::holders_of(EntryId entry) const {
    NodeSet holders;
    for (const NodeId id : NodeSet::first(max_nodes))
        if (servers_[id.value].log.holds(entry) || servers_[id.value].disk.holds(entry))
            holders.insert(id);
    return holders;
}

bool Checkers::is_committed(const ObservedServer& s, EntryId entry) const {
    if (!has(committed_log) || committed_.holds(entry)) return true;
    if (!has({Evidence::members})) return false;
    const bool has_majority =
        s.leads_in(entry.term) && is_majority(confirmed_copies(s, entry), counted_by(s));
    return has_majority || term_of_commit(s, entry).has_value();
}

Facts Checkers::facts_of_commit(const ObservedServer& s, EntryId entry) {
    discover_committed_changes(s, entry);
    if (!term_of_commit(s, entry)) return {};
    return {{FindingFact::committed},
            {FindingFact::first_entries, entry.index <= first_entries_.index},
            {FindingFact::unverifiable, !has({Evidence::disk, Evidence::members})}};
}

void Checkers::discover_commit(const ObservedServer& s, EntryId entry) {
    if (entry.index <= committed_.last().index || !has(committed_log)) return;
    if (const std::optional<Term> term = term_of_commit(s, entry))
        extend_committed(s, entry, *term);
}

// Records the commits of configurations before the entry `before`. In one call, n1 may commit the
// removal of n4, and then commit a later entry with two of the three voters that are left. That is
// a majority only if we know of the first commit.
void Checkers::discover_committed_changes(const ObservedServer& s, EntryId before) {
    for (const ConfigurationEntry& change : configurations_without(before))
        discover_commit(s, change.id);
}

}  // namespace whitewater::raft
