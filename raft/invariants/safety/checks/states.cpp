// Checks State Machine Safety: all servers commit and apply the same entries.
#include "raft/invariants/safety/checks/subjects.hpp"

namespace whitewater::raft {

void StateChecker::applied(ObservedServer& s, const Observation& o) {
    state_machine_safety_of_order(s, o.entry.index, {});
    apply_within_commit(s, o.entry.index);
    s.applied = o.entry.index;
    if (state_machine_safety_of_entries(s, o.entry))
        state_machine_safety_of_states(s, o.entry.index, o.hash);
}

// State Machine Safety (§3.6.3, Figure 3.2): "if a server has applied a log entry at a given index
// to its state machine, no other server will ever apply a different log entry for the same index".
// Four checks together cover it.
//
// 1. No two servers commit different entries at one index. Compares the server's log with the
// committed log where the shorter of the two ends. By Log Matching, everything before is then equal
// as well. Returns true if they agree. Cost: one lookup.
bool StateChecker::state_machine_safety_of_commits(const ObservedServer& s, EntryId entry) {
    const EntryId end = cluster_.committed.last();
    if (end.index == Index{}) return true;  // there is nothing to compare with
    count_comparison(Check::state_machine_safety);
    const bool is_inside = entry.index <= end.index;
    if (is_inside ? cluster_.committed.holds(entry) : s.log.holds(end)) return true;
    report(Check::state_machine_safety, [&] {
        const Index where = TermRuns::first_difference(s.log, cluster_.committed);
        return details(
            {"committed_other_entry",
             {s.self},
             {entry_at(s.log, where), cluster_.committed_at(where)}},
            "{} committed entry {}, but entry {} had already been committed at that index. Servers "
            "may now apply different commands.",
            s.self, entry_at(s.log, where), cluster_.committed_at(where));
    });
    return false;
}

// 2. A state machine applies each index once and in order. Cost: one comparison.
void StateChecker::state_machine_safety_of_order(const ObservedServer& s, Index index,
                                                 Facts facts) {
    count_comparison(Check::state_machine_safety);
    const Index expected = next(s.applied);
    if (index == expected) return;
    report_with(Check::state_machine_safety, facts, [&] {
        const bool is_again = index < expected;
        const std::string what =
            is_again ? fmt::format("again, although it had already applied the log up to index {}",
                                   s.applied.value)
                     : fmt::format("without applying index {} first", expected.value);
        return details({is_again ? "applied_again" : "applied_with_gap",
                        {s.self},
                        {entry_at(s.log, index)}},
                       "{} applied index {} {}.", s.self, index, what)
            .with_danger("Its state no longer matches its log.");
    });
}

// 3. What a server applies is what was committed at that index. Returns true if it is, or if that
// is unknown. Cost: one lookup in the committed log.
bool StateChecker::state_machine_safety_of_entries(const ObservedServer& s, EntryId entry) {
    if (!has(committed_log)) return true;
    count_comparison(Check::state_machine_safety);
    if (cluster_.committed.holds(entry)) return true;
    const bool is_beyond = entry.index > cluster_.committed.last().index;
    report(Check::state_machine_safety, [&] {
        const std::string why = is_beyond
                                    ? std::string("which no leader had committed")
                                    : fmt::format("but entry {} had been committed at that index",
                                                  text(cluster_.committed_at(entry.index)));
        return details(
            {is_beyond ? "applied_uncommitted" : "applied_other_entry", {s.self}, {entry}},
            "{} applied entry {}, {}.", s.self, entry, why);
    });
    return false;
}

// 4. The same commands lead to the same state. Compares with the first server that applied this
// index. Cost: one lookup.
void StateChecker::state_machine_safety_of_states(const ObservedServer& s, Index index,
                                                  std::uint64_t hash) {
    if (index < states_.first()) return;
    KnownState& known = states_.grow_to(index);
    if (known.first_server == nobody) {
        known = {hash, s.self};
        return;
    }
    count_comparison(Check::state_machine_safety);
    if (known.hash == hash) return;
    report(Check::state_machine_safety, [&] {
        const std::string other = known.first_server == s.self ? "its earlier state at that index"
                                                               : name_of(known.first_server) + "'s";
        return details(
            {"different_states", {s.self, known.first_server}, {cluster_.committed_at(index)}},
            "{}'s state after applying entry {} differs from {}. The same commands must "
            "lead to the same state.",
            s.self, cluster_.committed_at(index), other);
    });
}

// Figure 3.1: "if commitIndex > lastApplied: increment lastApplied, apply". If the entry isn't
// committed in fact, State Machine Safety is broken, too. Cost: one comparison.
void StateChecker::apply_within_commit(const ObservedServer& s, Index index) {
    count_comparison(Check::apply_within_commit);
    if (index <= s.commit) return;
    report(Check::apply_within_commit, [&] {
        return details({"too_early", {s.self}, {entry_at(s.log, index)}},
                       "{} applied index {}, but its commit index was only {}.", s.self, index,
                       s.commit);
    });
}

void StateChecker::restored(ObservedServer& s, const Observation& o) {
    if (o.entry.index < s.applied)
        state_machine_safety_of_order(s, o.entry.index, FindingFact::restored_snapshot);
    apply_within_commit(s, o.entry.index);
    state_machine_safety_of_contents(s, o);
    s.applied = o.entry.index;
}

// State Machine Safety, for snapshots (§5.1): the last entry of a snapshot is the one that was
// committed at that index. Returns true if it is. Cost: one lookup.
bool StateChecker::state_machine_safety_of_snapshots(const ObservedServer& s, EntryId last) {
    if (!has(committed_log)) return true;
    count_comparison(Check::state_machine_safety);
    if (cluster_.committed.holds(last)) return true;
    report(Check::state_machine_safety, [&] {
        const std::string why = last.index > cluster_.committed.last().index
                                    ? std::string("which no leader had committed")
                                    : fmt::format("but entry {} had been committed there",
                                                  text(cluster_.committed_at(last.index)));
        return details({"snapshot_not_committed", {s.self}, {last}},
                       "{}'s snapshot ends with entry {}, {}.", s.self, last, why);
    });
    return false;
}

// And it holds the state of the first server that applied that entry. Cost: one lookup.
void StateChecker::state_machine_safety_of_contents(const ObservedServer& s, const Observation& o) {
    const KnownState* known = states_.find(o.entry.index);
    if (known == nullptr || known->first_server == nobody) return;
    count_comparison(Check::state_machine_safety);
    if (known->hash == o.hash) return;
    report(Check::state_machine_safety, [&] {
        return details({"snapshot_differs", {s.self, known->first_server}, {o.entry}},
                       "{}'s snapshot up to entry {} differs from the state that {} had after that "
                       "entry. A server that loads it will answer differently.",
                       s.self, o.entry, known->first_server);
    });
}

}  // namespace whitewater::raft
