// Checks what is committed: who may commit an entry and when, and that later leaders have it.
#include "raft/invariants/safety/checks/subjects.hpp"

namespace whitewater::raft {

[[gnu::noinline]] void CommitChecker::extend_committed(const ObservedServer& s, EntryId entry,
                                                       Term in) {
    leader_completeness_at_commit(s, entry, in);
    reads_.exclusive_lease_at_commit(s, in);
    cluster_.committed.extend_from(s.log, entry.index);
    cluster_.committed_in.extend(in, entry.index);
    durability_.resolve_uncommitted_writes();
}

// Leader Completeness (§3.6, Figure 3.2): "if a log entry is committed in a given term, then that
// entry will be present in the logs of the leaders for all higher-numbered terms". By Log Matching,
// a log with the last entry that was committed in an earlier term has all others, too.
//
// A candidate may win an old term late, when its votes were delayed. It needn't have what was
// committed in later terms. Cost: one lookup.
void CommitChecker::leader_completeness_at_election(const ObservedServer& s) {
    const Index last = cluster_.committed_in.last_before(s.term);
    if (last == Index{}) return;
    count_comparison(Check::leader_completeness);
    const EntryId required = cluster_.committed_at(last);
    if (s.log.holds(required)) return;
    report(Check::leader_completeness, [&] {
        return details({"at_election", {s.self}, {required}},
                       "{} became leader of term {} without entry {}, which had been committed in "
                       "term {}. It lacked the committed entries from index {} on, and its log {}.",
                       s.self, s.term, required, cluster_.committed_in.term_at(last),
                       TermRuns::first_difference(s.log, cluster_.committed), end_of(s.log));
    });
}

// Leader Completeness again, for an entry that is committed after leaders of later terms were
// elected. It must have been in their logs when they were elected, which is why an election keeps
// the uncommitted part of that log. Cost: one lookup per such leader, and nearly always none.
void CommitChecker::leader_completeness_at_commit(const ObservedServer& s, EntryId entry, Term in) {
    for (auto e = cluster_.elections.rbegin(); e != cluster_.elections.rend() && e->term > in;
         ++e) {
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
void CommitChecker::quorum_recount_of_acknowledgements(const ObservedServer& s, EntryId entry,
                                                       Facts facts) {
    if (is_skipped(Check::quorum_recount)) return;
    count_comparison(Check::quorum_recount);
    const Configuration& members = cluster_.counted_by(s);
    const NodeSet holders = cluster_.confirmed_copies(s, entry);
    if (is_majority(holders, members)) return;
    // n1 commits an entry that needs the copy of n2, but no acknowledgement has ever had an index.
    // They all look like replies to heartbeats, so persisted_before_sent can't see an early one.
    // With only two voters, the entry doesn't need that copy, so the commit proves nothing.
    // Nor does it if no follower has the entry, because then none had anything to acknowledge.
    const NodeSet leader = NodeSet::of(s.self);
    if (!cluster_.has_acked_entry && entry.index > cluster_.first_entries.index &&
        !cluster_.quorums.is_declared_enough(leader, members) &&
        !cluster_.quorums.meets_every_election(leader, members) &&
        !cluster_.durable_holders(entry, members.voters() - leader).is_empty())
        ledger_.findings.skip_without(Evidence::ack_indexes);
    facts.add(
        {{FindingFact::declared_quorum, cluster_.quorums.is_declared_enough(holders, members)},
         {FindingFact::members_in_flux,
          members != cluster_.configuration_of(s) || is_skipped(Check::latest_configuration)}});
    report_with(Check::quorum_recount, facts | facts_of_commit(s, entry), [&] {
        const bool is_for_change =
            !members.is_joint() && cluster_.quorums.meets_every_election(holders, members);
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

// §3.6.2, Figure 3.7: "only log entries from the leader's current term are committed by counting
// replicas". Older entries are committed along with them, because even an old entry on a majority
// of the servers can still be overwritten (Figure 8 of the short paper). Cost: one comparison.
void CommitChecker::commits_own_term_only(const ObservedServer& s, EntryId entry, Facts facts) {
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
void CommitChecker::leader_commits_first(const ObservedServer& s, EntryId entry) {
    count_comparison(Check::leader_commits_first);
    if (s.role == Role::leader) return;
    const Facts facts{{FindingFact::made_the_entry, cluster_.is_for_winner({entry.term, s.self})}};
    report_with(Check::leader_commits_first, facts | facts_of_commit(s, entry), [&] {
        const std::string committed =
            cluster_.committed.last().index == Index{}
                ? "anything"
                : "anything after entry " + text(cluster_.committed.last());
        return details(
            {"too_early", {s.self}, {entry}},
            "{}, a {}, advanced its commit index to entry {} before any leader had committed {}.",
            s.self, name_of(s.role), entry, committed);
    });
}

// §3.5, AppendEntries: commitIndex = min(leaderCommit, index of the last new entry). Harm
// begins only when the server applies something else there, and other checks see that.
// Cost: one lookup.
bool CommitChecker::commit_within_log(const ObservedServer& s, EntryId entry) {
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

[[gnu::noinline]] Facts CommitChecker::facts_of_commit(const ObservedServer& s, EntryId entry) {
    discover_committed_changes(s, entry);
    if (!cluster_.term_of_commit(s, entry)) return {};
    return {{FindingFact::committed},
            {FindingFact::first_entries, entry.index <= cluster_.first_entries.index},
            {FindingFact::unverifiable, !has({Evidence::disk, Evidence::members})}};
}

// Adds the entry to the committed log if it is committed, although nobody has said so.
void CommitChecker::discover_commit(const ObservedServer& s, EntryId entry) {
    if (entry.index <= cluster_.committed.last().index || !has(committed_log)) return;
    if (const std::optional<Term> term = cluster_.term_of_commit(s, entry))
        extend_committed(s, entry, *term);
}

// Records the commits of configurations before the entry `before`. In one call, n1 may commit the
// removal of n4, and then commit a later entry with two of the three voters that are left. That is
// a majority only if we know of the first commit.
void CommitChecker::discover_committed_changes(const ObservedServer& s, EntryId before) {
    for (const ConfigurationEntry& change : cluster_.configurations_without(before))
        discover_commit(s, change.id);
}

}  // namespace whitewater::raft
