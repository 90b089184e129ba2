// Checks snapshots: each stands for a committed prefix of the log, and holds the state and the
// members after it.
#include <algorithm>

#include "raft/invariants/safety/checkers.hpp"
#include "raft/invariants/safety/checks/sentences.hpp"

namespace whitewater::raft {

// If nobody knows what is committed, the snapshot has to say it: it may be loaded later.
void Checkers::snapshot_taken(ObservedServer& s, const Observation& o) {
    discover_commit(s, o.entry);
    if (!has(committed_log) && s.log.holds(o.entry)) committed_.extend_from(s.log, o.entry.index);
    if (state_machine_safety_of_snapshots(s, o.entry)) state_machine_safety_of_contents(s, o);
    snapshot_members(s, o);
    s.snapshot = o.entry.index;
    forget_what_snapshots_cover();
}

// For all other checks, a server still has the entries that its snapshot replaces. So loading one
// is like removing the entries that differ from the committed log, and appending the missing ones.
void Checkers::snapshot_loaded(ObservedServer& s, const Observation& o) {
    const Index last = o.entry.index;
    monotonic_commit(s, last);
    discover_commit(s, o.entry);
    if (state_machine_safety_of_snapshots(s, o.entry)) log_matching_of_prefix(s, o.entry, o.hash);
    if (!s.is_recovering) snapshot_members(s, o);

    const TermRuns& covered = log_up_to(o.entry);
    const Index from = std::min(TermRuns::first_difference(s.log, covered), next(last));
    if (from <= s.log.last().index) remove_from(s, from);
    // A restart must not take one step for each term that the cluster ever had.
    if (s.is_recovering && s.log.last().index == Index{}) {
        const Index older = covered.last_before(std::min(o.entry.term, s.disk.term()));
        if (older < last) {
            s.log.extend_from(covered, older);
            s.disk.recovered_entries(covered, older);
        }
    }
    while (s.log.last().index < last) {
        EntryId run = covered.end_of_run(next(s.log.last().index));
        if (run.index == Index{} || run.index >= last) run = o.entry;
        s.log.extend(run.term, run.index);
        if (s.is_recovering)
            s.disk.recovered_entry(run);
        else
            s.disk.appended(run);
    }
    s.snapshot = s.loaded = s.commit = last;
    s.beyond_gap = {};
    if (s.is_recovering) finish_recovery_if_complete(s);
}

// A snapshot can also come from a server that never saved it.
const TermRuns& Checkers::log_up_to(EntryId last) const {
    if (committed_.holds(last)) return committed_;
    for (const ObservedServer& each : servers_) {
        if (each.log.holds(last)) return each.log;
        if (each.disk.holds(last)) return each.disk.log();
    }
    return committed_;
}

void Checkers::restored(ObservedServer& s, const Observation& o) {
    if (o.entry.index < s.applied)
        state_machine_safety_of_order(s, o.entry.index, FindingFact::restored_snapshot);
    apply_within_commit(s, o.entry.index);
    state_machine_safety_of_contents(s, o);
    s.applied = o.entry.index;
}

// State Machine Safety, for snapshots (§5.1): the last entry of a snapshot is the one that was
// committed at that index. Returns true if it is. Cost: one lookup.
bool Checkers::state_machine_safety_of_snapshots(const ObservedServer& s, EntryId last) {
    if (!has(committed_log)) return true;
    count_comparison(Check::state_machine_safety);
    if (committed_.holds(last)) return true;
    report(Check::state_machine_safety, [&] {
        const std::string why = last.index > committed_.last().index
                                    ? std::string("which no leader had committed")
                                    : fmt::format("but entry {} had been committed there",
                                                  text(committed_at(last.index)));
        return details({"snapshot_not_committed", {s.self}, {last}},
                       "{}'s snapshot ends with entry {}, {}.", s.self, last, why);
    });
    return false;
}

// And it holds the state of the first server that applied that entry. Cost: one lookup.
void Checkers::state_machine_safety_of_contents(const ObservedServer& s, const Observation& o) {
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

// §5.1: a snapshot replaces the entries that told the members, so it must hold those in force at
// its last entry. A later configuration may yet be overwritten, and a server that has loaded it has
// nothing to go back to. Cost: one lookup for each later configuration.
void Checkers::snapshot_members(const ObservedServer& s, const Observation& o) {
    if (o.configuration == Configuration()) {
        const bool must_have_members = o.detail == 1;
        if (!must_have_members) return findings().skip_without(Evidence::members_of_snapshots);
        count_comparison(Check::snapshot_members);
        return report(Check::snapshot_members, [&] {
            return details({"none", {s.self}, {o.entry}},
                           "{}'s snapshot up to entry {} has no members, unless its adapter has "
                           "left them out of the save's snapshot_members.",
                           s.self, o.entry)
                .with_danger("A server that loads it can't tell who votes.");
        });
    }
    const ConfigurationEntry* in_force = known_configuration_at(o.entry);
    if (in_force == nullptr) return;
    count_comparison(Check::snapshot_members);
    if (o.configuration == in_force->configuration) return;
    report(Check::snapshot_members, [&] {
        return details({"not_in_force", {s.self}, {o.entry}},
                       "{}'s snapshot up to entry {} has the configuration '{}', but the one in "
                       "force at that entry was '{}'.",
                       s.self, o.entry, describe(o.configuration),
                       describe(in_force->configuration))
            .with_danger("A server that loads it may count the wrong servers.");
    });
}

// Returns the configuration in force at an entry, or nullptr if we can't be sure of it. We can't
// read another Raft's entries, and learn their members only from the servers that use them.
const ConfigurationEntry* Checkers::known_configuration_at(EntryId last) const {
    // A new server of etcd's raft writes one entry for each member, and may take a snapshot between
    // two of them.
    if (last.index <= first_entries_.index) return nullptr;
    const TermRuns& log = log_up_to(last);
    if (!log.holds(last)) return nullptr;
    const ConfigurationEntry& known = configuration_at(log, last.index);
    // A leader corrects a wrong guess once it has saved the entry, unless it passes through that
    // configuration within one call.
    const bool is_guess = std::ranges::contains(configurations_in_doubt_, known.id);
    if (is_guess && !has({Evidence::changes})) return nullptr;
    // n1 applies the members of entry 5, and takes a snapshot in the same call. No status has shown
    // those members yet.
    const auto is_unknown_successor = [&](EntryId change) {
        return first_entries_.index < change.index && change.index <= last.index &&
               log.holds(change);
    };
    const bool is_replaced =
        std::any_of(changes_.upper_bound(known.id), changes_.end(), is_unknown_successor);
    return is_replaced ? nullptr : &known;
}

// Only these two tables grow with each entry. The margin is for a server that crashes before its
// newest snapshots are durable. A member that stays down must not keep the tables growing. If it
// catches up through a log after all, later comparisons cover the gap, because each hash depends on
// all earlier entries.
void Checkers::forget_what_snapshots_cover() {
    constexpr std::uint64_t margin = 4'096;
    constexpr std::uint64_t longest_lag = 16'384;
    const Index committed = committed_.last().index;
    Index covered = committed;
    for (const NodeId id : configurations_.back().configuration.members())
        if (server(id).disk.last().value + longest_lag >= committed.value)
            covered = std::min(covered, server(id).snapshot);
    if (covered.value <= margin) return;
    entries_.prune({covered.value - margin});
    states_.prune({covered.value - margin});
}

}  // namespace whitewater::raft
