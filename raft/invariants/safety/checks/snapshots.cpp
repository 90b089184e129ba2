// Checks that each snapshot holds the members that were in force at its last entry.
#include <algorithm>

#include "raft/invariants/safety/checks/subjects.hpp"

namespace whitewater::raft {

// §5.1: a snapshot replaces the entries that told the members, so it must hold those in force at
// its last entry. A later configuration may yet be overwritten, and a server that has loaded it has
// nothing to go back to. Cost: one lookup for each later configuration.
void SnapshotChecker::snapshot_members(const ObservedServer& s, const Observation& o) {
    if (o.configuration == Configuration()) {
        const bool must_have_members = o.detail == 1;
        if (!must_have_members)
            return ledger_.findings.skip_without(Evidence::members_of_snapshots);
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
const ConfigurationEntry* SnapshotChecker::known_configuration_at(EntryId last) const {
    // A new server of etcd's raft writes one entry for each member, and may take a snapshot between
    // two of them.
    if (last.index <= cluster_.first_entries.index) return nullptr;
    const TermRuns& log = cluster_.log_up_to(last);
    if (!log.holds(last)) return nullptr;
    const ConfigurationEntry& known = cluster_.configuration_at(log, last.index);
    // A leader corrects a wrong guess once it has saved the entry, unless it passes through that
    // configuration within one call.
    const bool is_guess = std::ranges::contains(cluster_.configurations_in_doubt, known.id);
    if (is_guess && !has({Evidence::changes})) return nullptr;
    // n1 applies the members of entry 5, and takes a snapshot in the same call. No status has shown
    // those members yet.
    const auto is_unknown_successor = [&](EntryId change) {
        return cluster_.first_entries.index < change.index && change.index <= last.index &&
               log.holds(change);
    };
    const bool is_replaced =
        std::any_of(changes_.upper_bound(known.id), changes_.end(), is_unknown_successor);
    return is_replaced ? nullptr : &known;
}

}  // namespace whitewater::raft
