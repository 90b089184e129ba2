// Begins the checks again when an operator forces a new cluster from one survivor.
//
// The new cluster may use the terms and indexes of the lost servers again, so the checkers forget
// the old one. They only compare the survivor's first log with the one that it had before.
#include <utility>

#include "raft/interface/entry.hpp"
#include "raft/invariants/safety/checkers.hpp"
#include "raft/invariants/safety/checks/sentences.hpp"

namespace whitewater::raft {

void Checkers::forced(const Observation& o) {
    Checkers fresh(Configuration(NodeSet::of(o.node)));
    fresh.is_forced_ = true;
    if (!traits().hides_log) {
        const TermRuns& log = server(o.node).disk.log();
        const Index recorded = std::min(o.entry.index, log.last().index);
        fresh.old_cluster_ = OldCluster{o.node, log, std::move(entries_), recorded};
    }
    fresh.requested({});
    fresh.quorums_ = std::move(quorums_);
    fresh.ledger_ = std::move(ledger_);
    fresh.comparisons_ = comparisons_;
    fresh.server(o.node).has_pre_vote = server(o.node).has_pre_vote;
    *this = std::move(fresh);
}

// Runs before the other checks see the observation.
void Checkers::observe_in_forced_cluster(const Observation& o) {
    if (old_cluster_ && o.node == old_cluster_->survivor) return inherit(o);
    if (traits().hides_log) return;  // its members count only as committed ones
    // A follower that replays its log may pass through the old members.
    const auto counts_members = [](Role role) {
        return role != Role::follower && role != Role::learner;
    };
    const ObservedServer& s = server(o.node);
    if (o.kind == ObservationKind::role_changed && counts_members(o.role))
        members_as_requested_since_force(o.node, s.configuration);
    if (o.kind == ObservationKind::configured && counts_members(s.role))
        members_as_requested_since_force(o.node, o.configuration);
}

// Follows the survivor's first recovery. Its entries are the first ones of the new cluster, which
// need no leader to commit them.
void Checkers::inherit(const Observation& o) {
    if (o.kind == ObservationKind::recovered) {
        first_entries_ = o.entry;
        if (o.entry.index != Index{}) return;
    } else if (o.kind == ObservationKind::appended || o.kind == ObservationKind::snapshot_loaded) {
        log_matching_of_survivor(o);
        if (o.kind == ObservationKind::snapshot_loaded) inherit_committed(old_cluster_->kept);
        if (o.entry.index < first_entries_.index) return;
    } else {
        return;
    }
    durability_of_survivor();
    inherit_committed(std::min(old_cluster_->kept, old_cluster_->recorded));
    old_cluster_.reset();
}

void Checkers::inherit_committed(Index last) {
    if (last <= committed_.last().index) return;
    committed_.extend_from(old_cluster_->log, last);
    committed_in_.extend({}, last);
}

// The new log is a prefix of the old one. Entries without a command may follow, because etcd, for
// example, appends the removal of each lost server. Cost: one lookup.
void Checkers::log_matching_of_survivor(const Observation& o) {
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
void Checkers::durability_of_survivor() {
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

// The only members are the survivor and those that were added later. Returns true if that holds.
// `by` is nobody for the committed configuration. Cost: O(1).
bool Checkers::members_as_requested_since_force(NodeId by, const Configuration& used) {
    count_comparison(Check::members_as_requested);
    const NodeSet leftover = used.members() - requested_->voters - requested_->learners;
    if (leftover.is_empty()) return true;
    report(Check::members_as_requested, [&] {
        const NodeId survivor = configurations_.front().configuration.voters().lowest();
        return details({"forced_cluster", {by, survivor}},
                       "After quorum-loss recovery from {}, the cluster used the configuration "
                       "'{}', although nobody had added {} to it.",
                       survivor, describe(used), list_of(leftover));
    });
    return false;
}

}  // namespace whitewater::raft
