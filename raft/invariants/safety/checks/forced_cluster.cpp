// Checks the log with which a cluster begins that an operator has forced from one survivor.
//
// The checkers forget the old cluster, except that they compare the survivor's first log with the
// one that it had before.
#include <algorithm>
#include <utility>

#include "raft/interface/entry.hpp"
#include "raft/invariants/safety/checks/subjects.hpp"

namespace whitewater::raft {

void SurvivorChecker::remember(ObservedCluster&& old, const Observation& forced) {
    const TermRuns& log = old.server(forced.node).disk.log();
    const Index recorded = std::min(forced.entry.index, log.last().index);
    old_cluster_ = OldCluster{forced.node, log, std::move(old.entries), recorded};
}

// Follows the survivor's first recovery. Its entries are the first ones of the new cluster, which
// need no leader to commit them. The recovery first announces its last entry, and then reports a
// snapshot and the entries. Once it has reached that last one, the old cluster is forgotten.
void SurvivorChecker::inherit(const Observation& o) {
    if (o.kind == ObservationKind::recovered) {
        cluster_.first_entries = o.entry;
        if (o.entry.index != Index{}) return;
    } else if (o.kind == ObservationKind::appended || o.kind == ObservationKind::snapshot_loaded) {
        log_matching_of_survivor(o);
        if (o.kind == ObservationKind::snapshot_loaded) inherit_committed(old_cluster_->kept);
        if (o.entry.index < cluster_.first_entries.index) return;
    } else {
        return;
    }
    durability_of_survivor();
    inherit_committed(std::min(old_cluster_->kept, old_cluster_->recorded));
    old_cluster_.reset();
}

void SurvivorChecker::inherit_committed(Index last) {
    if (last <= cluster_.committed.last().index) return;
    cluster_.committed.extend_from(old_cluster_->log, last);
    cluster_.committed_in.extend({}, last);
}

// The new log is a prefix of the old one. Entries without a command may follow, because etcd, for
// example, appends the removal of each lost server. Cost: one lookup.
void SurvivorChecker::log_matching_of_survivor(const Observation& o) {
    count_comparison(Check::log_matching);
    const KnownEntry* known = old_cluster_->entries.find(o.entry);
    if (old_cluster_->log.holds(o.entry) && (known == nullptr || known->prefix == o.hash)) {
        old_cluster_->kept = o.entry.index;
        return;
    }
    if (o.kind == ObservationKind::appended && EntryKind{o.detail} != EntryKind::command) return;
    report(Check::log_matching, [&] {
        return details({"forced_cluster", {o.node}, {o.entry}},
                       "{} came out of quorum-loss recovery with a log up to entry {} that is not "
                       "a prefix of the log that it had before.",
                       o.node, o.entry);
    });
}

// n1 has entries up to 9, knows that 8 is committed, and has saved the commit index 6. It may drop
// the entries from 7 on, even if clients were told that they had succeeded. Cost: one comparison.
void SurvivorChecker::durability_of_survivor() {
    count_comparison(Check::durability);
    const OldCluster& old = *old_cluster_;
    if (old.kept >= old.recorded) return;
    report(Check::durability, [&] {
        const EntryId dropped = entry_at(old.log, next(old.kept));
        return details({"forced_cluster", {old.survivor}, {dropped}},
                       "{} came out of quorum-loss recovery without entry {}, although its disk "
                       "had recorded the log as committed up to index {}.",
                       old.survivor, dropped, old.recorded);
    });
}

}  // namespace whitewater::raft
