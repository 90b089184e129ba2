// Checks what is committed: who may commit an entry and when, and that later leaders have it.
#include <algorithm>

#include "raft/invariants/judge/table.hpp"
#include "raft/invariants/safety/checkers.hpp"
#include "raft/invariants/safety/checks/sentences.hpp"

namespace whitewater::raft {

// The committed log grows by what a leader commits, even wrongly, because clients will rely on it.
// Another server's claim is added only if the entry is committed in fact. If some server doesn't
// report its role, log, or commit index, nobody can say what the committed log is.
[[gnu::flatten, gnu::noinline]] void Checkers::commit_advanced(ObservedServer& s,
                                                               const Observation& o) {
    monotonic_commit(s, o.entry.index);
    s.commit = o.entry.index;
    if (o.entry.term == Term{} && o.entry.index <= s.snapshot) return;  // it has lost the term
    if (!commit_within_log(s, o.entry)) return;
    log_matching_of_prefix(s, o.entry, o.hash);
    if (!has(committed_log)) return;
    const bool is_leader = s.role == Role::leader;
    if (is_leader && !committed_.holds(o.entry)) {
        const Facts facts{{FindingFact::part_of_commit, o.detail == 1}};
        commits_own_term_only(s, o.entry, facts);
        quorum_recount_of_acknowledgements(s, o.entry, facts);
        s.promised = std::max(s.promised, o.entry.index);
    }
    const bool agrees = state_machine_safety_of_commits(s, o.entry);
    if (o.entry.index <= committed_.last().index) return;
    leader_commits_first(s, o.entry);
    if (!is_leader) return discover_commit(s, o.entry);
    if (agrees) extend_committed(s, o.entry, s.term);
}

[[gnu::noinline]] void Checkers::extend_committed(const ObservedServer& s, EntryId entry, Term in) {
    leader_completeness_at_commit(s, entry, in);
    exclusive_lease_at_commit(s, in);
    committed_.extend_from(s.log, entry.index);
    committed_in_.extend(in, entry.index);
    resolve_uncommitted_writes();
}

// Leader Completeness (§3.6, Figure 3.2): "if a log entry is committed in a given term, then that
// entry will be present in the logs of the leaders for all higher-numbered terms". By Log Matching,
// a log with the last entry that was committed in an earlier term has all others, too.
//
// A candidate may win an old term late, when its votes were delayed. It needn't have what was
// committed in later terms. Cost: one lookup.
void Checkers::leader_completeness_at_election(const ObservedServer& s) {
    const Index last = committed_in_.last_before(s.term);
    if (last == Index{}) return;
    count_comparison(Check::leader_completeness);
    const EntryId required = committed_at(last);
    if (s.log.holds(required)) return;
    report(Check::leader_completeness, [&] {
        return details({"at_election", {s.self}, {required}},
                       "{} became leader of term {} without entry {}, which had been committed in "
                       "term {}. It lacked the committed entries from index {} on, and its log {}.",
                       s.self, s.term, required, committed_in_.term_at(last),
                       TermRuns::first_difference(s.log, committed_), end_of(s.log));
    });
}

// Leader Completeness again, for an entry that is committed after leaders of later terms were
// elected. It must have been in their logs when they were elected, which is why `elections_` keeps
// the uncommitted part of those logs. Cost: one lookup per such leader, and nearly always none.
void Checkers::leader_completeness_at_commit(const ObservedServer& s, EntryId entry, Term in) {
    for (auto e = elections_.rbegin(); e != elections_.rend() && e->term > in; ++e) {
        count_comparison(Check::leader_completeness);
        if (e->log.holds(entry)) continue;
        report(Check::leader_completeness, [&] {
            return details({"at_commit", {s.self, e->leader}, {entry}, e->event},
                           "{} committed entry {} in term {}, but {} had already become leader of "
                           "term {} without it. The log of {} {}.",
                           s.self, entry, in, e->leader, e->term, e->leader, end_of(e->log));
        });
    }
}

// quorum_recount, for commits (§3.5): "a log entry is committed once the leader that created the
// entry has replicated it on a majority of the servers". Replicated means durable (§3.8). Counts
// the acknowledgements to this leader in its term that were durable when they were sent, and the
// leader's own log if that is durable.
// Cost: O(voters).
void Checkers::quorum_recount_of_acknowledgements(const ObservedServer& s, EntryId entry,
                                                  Facts facts) {
    if (is_skipped(Check::quorum_recount)) return;
    count_comparison(Check::quorum_recount);
    const Configuration& members = counted_by(s);
    const NodeSet holders = confirmed_copies(s, entry);
    if (is_majority(holders, members)) return;
    // n1 commits an entry that needs the copy of n2, but no acknowledgement has ever had an index.
    // They all look like replies to heartbeats, so persisted_before_sent can't see an early one.
    // With only two voters, the entry doesn't need that copy, so the commit proves nothing.
    const NodeSet leader = NodeSet::of(s.self);
    if (!has_acked_entry_ && entry.index > first_entries_.index &&
        !quorums_.is_declared_enough(leader, members) &&
        !quorums_.meets_every_election(leader, members))
        findings().skip_without(Evidence::ack_indexes);
    facts.add({{FindingFact::declared_quorum, quorums_.is_declared_enough(holders, members)},
               {FindingFact::members_in_flux,
                members != configuration_of(s) || is_skipped(Check::latest_configuration)}});
    report_with(Check::quorum_recount, facts | facts_of_commit(s, entry), [&] {
        const bool is_for_change =
            !members.is_joint() && quorums_.meets_every_election(holders, members);
        const char* danger = is_for_change ? "While the members change, a leader can be elected "
                                             "without any of them."
                                           : "";
        return details({"acknowledgements", {s.self}, {entry}},
                       "{}, leader of term {}, committed entry {} without a majority: of the "
                       "voters {}, {} had confirmed it as durable.",
                       s.self, s.term, entry, voters_in(members), only(holders))
            .with_danger(danger);
    });
}

NodeSet Checkers::confirmed_copies(const ObservedServer& s, EntryId entry) const {
    NodeSet holders;
    for (const NodeId voter : counted_by(s).voters()) {
        const bool holds =
            voter == s.self ? s.disk.holds(entry) : s.followers[voter].durable >= entry.index;
        if (holds) holders.insert(voter);
    }
    return holders;
}

// §3.6.2, Figure 3.7: "only log entries from the leader's current term are committed by counting
// replicas". Older entries are committed along with them, because even an old entry on a majority
// of the servers can still be overwritten (Figure 8 of the short paper). Cost: one comparison.
void Checkers::commits_own_term_only(const ObservedServer& s, EntryId entry, Facts facts) {
    count_comparison(Check::commits_own_term_only);
    if (entry.term == s.term) return;
    report_with(Check::commits_own_term_only, facts | facts_of_commit(s, entry), [&] {
        return details({"other_term", {s.self}, {entry}},
                       "{}, leader of term {}, advanced its commit index to entry {}, which is "
                       "from another "
                       "term.",
                       s.self, s.term, entry)
            .with_danger("A later leader can still overwrite it, even if a majority has it.");
    });
}

// §3.5: "the leader decides when it is safe to apply a log entry" and "once a follower learns that
// a log entry is committed, it applies the entry".
// Cost: one comparison.
void Checkers::leader_commits_first(const ObservedServer& s, EntryId entry) {
    count_comparison(Check::leader_commits_first);
    if (s.role == Role::leader) return;
    const Facts facts{{FindingFact::made_the_entry, is_for_winner({entry.term, s.self})}};
    report_with(Check::leader_commits_first, facts | facts_of_commit(s, entry), [&] {
        const std::string committed = committed_.last().index == Index{}
                                          ? "anything"
                                          : "anything after entry " + text(committed_.last());
        return details(
            {"too_early", {s.self}, {entry}},
            "{}, a {}, advanced its commit index to entry {} before any leader had committed {}.",
            s.self, name_of(s.role), entry, committed);
    });
}

// §3.5, AppendEntries: commitIndex = min(leaderCommit, index of the last new entry). Harm
// begins only when the server applies something else there, and other checks see that.
// Cost: one lookup.
bool Checkers::commit_within_log(const ObservedServer& s, EntryId entry) {
    count_comparison(Check::commit_within_log);
    if (s.log.holds(entry)) return true;
    report(Check::commit_within_log, [&] {
        return details(
            {"missing_entry", {s.self}, {entry}},
            "{} advanced its commit index to entry {} without having it. Its log {}.", s.self,
            entry.term == Term{} ? std::to_string(entry.index.value) : text(entry), end_of(s.log));
    });
    return false;
}

// Figure 3.1: commitIndex "increases monotonically" until the process ends. Cost: one comparison.
void Checkers::monotonic_commit(const ObservedServer& s, Index index) {
    count_comparison(Check::monotonic_commit);
    if (index >= s.commit) return;
    report(Check::monotonic_commit, [&] {
        return details({"decreased", {s.self}}, "{} lowered its commit index from {} to {}.",
                       s.self, s.commit, index);
    });
}

// Decides from the servers' disks whether an entry is really committed, whatever a server claims.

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
[[gnu::noinline]] std::optional<Term> Checkers::term_of_commit(const ObservedServer& s,
                                                               EntryId entry) const {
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
    return std::ranges::all_of(in_use, [&](const ConfigurationEntry& members) {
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

[[gnu::noinline]] NodeSet Checkers::holders_of(EntryId entry) const {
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

[[gnu::noinline]] Facts Checkers::facts_of_commit(const ObservedServer& s, EntryId entry) {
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
