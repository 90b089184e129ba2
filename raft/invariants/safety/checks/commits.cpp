// Checks what is committed: who may commit an entry and when, and that later leaders have it.
#include <algorithm>

#include "raft/invariants/safety/checkers.hpp"
#include "raft/invariants/safety/checks/sentences.hpp"

namespace whitewater::raft {

// The committed log grows by what a leader commits, even wrongly, because clients will rely on it.
// Another server's claim is added only if the entry is committed in fact. If some server doesn't
// report its role, log, or commit index, nobody can say what the committed log is.
void Checkers::commit_advanced(ObservedServer& s, const Observation& o) {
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

void Checkers::extend_committed(const ObservedServer& s, EntryId entry, Term in) {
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
    if (last <= committed_.base()) return;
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

}  // namespace whitewater::raft
