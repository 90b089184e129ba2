// Checks membership changes: which configuration may follow which, and which one a server uses.
#include <algorithm>

#include "raft/invariants/safety/checks/subjects.hpp"

namespace whitewater::raft {

namespace {

// Each majority first takes the servers that only its own set has. Then both need the shared ones.
bool majorities_overlap(NodeSet a, NodeSet b) {
    const auto needs_shared = [](NodeSet own, NodeSet other) {
        const std::uint32_t majority = own.size() / 2 + 1;
        return majority - std::min(majority, (own - other).size());
    };
    return needs_shared(a, b) + needs_shared(b, a) > (a & b).size();
}

// For a joint configuration, one of its sets is enough.
bool majorities_overlap(const Configuration& one, const Configuration& other) {
    for (const NodeSet a : {one.new_voters(), one.old_voters()})
        for (const NodeSet b : {other.new_voters(), other.old_voters()})
            if (!a.is_empty() && !b.is_empty() && majorities_overlap(a, b)) return true;
    return false;
}

}  // namespace

// A server that switches when a write has ended can get a new entry in the very call in which it
// takes up an earlier one, or returns to it. So its members may not be those of the new entry yet.
bool MembershipChecker::may_use_earlier_entry(const ObservedServer& s, EntryId entry) const {
    // n4 writes entries 5 and 6 in two saves, and the first puts both on its disk. It takes up only
    // entry 5 then, so entry 6 would seem to change nothing.
    const bool changes_nothing =
        entry.index > Index{} &&
        cluster_.configuration_at(s.log, previous(entry.index)).configuration == s.configuration;
    if (changes_nothing) return true;
    const auto is_in_use = [&](const ConfigurationEntry& each) {
        return each.id < entry && each.configuration == s.configuration;
    };
    return !s.disk.holds(entry) &&
           (!has({Evidence::changes}) || std::ranges::any_of(cluster_.configurations, is_in_use));
}

bool MembershipChecker::has_leader_with(EntryId entry) const {
    return std::ranges::any_of(cluster_.servers, [entry](const ObservedServer& other) {
        return other.role == Role::leader && other.log.holds(entry);
    });
}

// The first server to use an entry tells what it holds. If that is in doubt, a later one does.
void MembershipChecker::configured(ObservedServer& s, const Observation& o) {
    for (const NodeId id : s.configuration.members() - o.configuration.members())
        s.followers[id].match = {};
    s.use({o.entry, o.configuration}, cluster_.event);
    const bool is_in_doubt = may_use_earlier_entry(s, o.entry);
    auto place = std::ranges::partition_point(cluster_.configurations,
                                              [&o](const auto& each) { return each.id < o.entry; });
    if (place != cluster_.configurations.end() && place->id == o.entry) {
        // n2 has the members of a snapshot up to entry 5, and installs one up to entry 7. Until it
        // has restored that, it may name entry 5 for the new members, which corrects nothing.
        if (o.entry.index < s.snapshot) return;
        // n1 removes its entry 5, returns to the members of entry 1, and gets entries 5 to 7. Once
        // it has saved them, it corrects our guess about entry 7, even if that changes nothing.
        const bool is_correction = s.disk.holds(o.entry) && place->configuration != o.configuration;
        if (is_in_doubt && !is_correction) return;
        const bool was_guess = std::erase(cluster_.configurations_in_doubt, o.entry) > 0;
        if (!was_guess || place->configuration == o.configuration) return;
        place = cluster_.configurations.erase(place);
    }
    const ConfigurationEntry before = cluster_.configuration_at(s.log, o.entry.index);
    // n1 removes its entry 2, returns to the first members, and gets entries 2 to 5 from n4. If
    // entry 5 changes the members, n4 shows that. A guess would have n4 count the first members.
    const bool is_guess_of_change = is_in_doubt && o.configuration != before.configuration;
    if (is_guess_of_change && s.role != Role::leader && has_leader_with(o.entry)) return;
    if (is_in_doubt) cluster_.configurations_in_doubt.push_back(o.entry);
    if (s.role == Role::leader || !is_in_doubt) overlapping_quorums(s, before.configuration);
    if (s.role == Role::leader) {
        one_change_at_a_time(s, o.entry, before.id);
        one_change_at_a_time_of_terms(s, o.entry, before.configuration);
    }
    cluster_.configurations.insert(place, {o.entry, o.configuration});
}

// §4.1, Figure 4.3: servers switch at different times, so "any majority of the old cluster overlaps
// with any majority of the new cluster". Cost: O(1) for each new configuration.
void MembershipChecker::overlapping_quorums(const ObservedServer& s, const Configuration& before) {
    count_comparison(Check::overlapping_quorums);
    if (majorities_overlap(before, s.configuration)) return;
    report(Check::overlapping_quorums, [&] {
        return details({"disjoint", {s.self}},
                       "{} changed the voters from {} to {} in one step. A majority of each can "
                       "now decide without the other.",
                       s.self, voters_in(before), voters_in(s.configuration));
    });
}

// §4.1: only neighbors overlap. So a configuration must be out of use before the one after its
// successor begins, unless those two overlap as well, as they do if only learners change.
// Cost: one lookup.
void MembershipChecker::one_change_at_a_time(const ObservedServer& s, EntryId entry,
                                             EntryId before) {
    count_comparison(Check::one_change_at_a_time);
    commits_.discover_committed_changes(s, entry);
    if (cluster_.committed.holds(before)) return;
    bool overlap = true;
    for (const ConfigurationEntry& each : cluster_.configurations_without(entry))
        if (s.log.holds(each.id) && !majorities_overlap(each.configuration, s.configuration))
            overlap = false;
    const Facts facts{{FindingFact::majorities_overlap, overlap}};
    report_with(Check::one_change_at_a_time, facts, [&] {
        return details({"not_committed", {s.self}, {before}},
                       "{} began the configuration '{}' before the one in entry {} was committed.",
                       s.self, describe(s.configuration), before)
            .with_danger("Three configurations may now be in use.");
    });
}

// An earlier leader may have begun another change, which this one never saw. Only a committed entry
// of the new term ends that (Ongaro, "bug in single-server membership changes", raft-dev, 2015).
// Joint changes don't need this, because all that begin from one configuration include its voters.
void MembershipChecker::one_change_at_a_time_of_terms(const ObservedServer& s, EntryId entry,
                                                      const Configuration& before) {
    const bool is_single_step = !before.is_joint() && !s.configuration.is_joint() &&
                                !have_same_voters(before, s.configuration);
    if (!is_single_step || entry.term != s.term) return;
    commits_.discover_commit(s, {s.term, next(s.log.last_before(s.term))});
    if (cluster_.committed.last().term >= s.term) return;
    std::optional<ConfigurationEntry> rival;
    for (const ConfigurationEntry& each : cluster_.configurations_without(entry))
        if (!s.log.holds(each.id) && !majorities_overlap(each.configuration, s.configuration))
            rival = each;
    const Facts facts{{FindingFact::no_rival_change, !rival}};
    report_with(Check::one_change_at_a_time, facts, [&] {
        const std::string danger =
            rival ? fmt::format(
                        "An earlier leader had begun '{}', and a majority of each can "
                        "decide without the other.",
                        describe(rival->configuration))
                  : "";
        return details({"before_own_term", {s.self}, {entry}},
                       "{} began the configuration '{}' before it had committed an entry of its "
                       "term {}.",
                       s.self, describe(s.configuration), s.term)
            .with_danger(danger);
    });
}

// Returns true if the server isn't merely behind its log: that has replaced what it uses.
bool MembershipChecker::uses_removed_configuration(const ObservedServer& s) const {
    bool is_removed = false;
    for (const ConfigurationEntry& each : cluster_.configurations) {
        if (!have_same_voters(each.configuration, s.configuration)) continue;
        if (s.log.holds(each.id)) return false;
        is_removed = is_removed || each.id.index <= s.log.last().index;
    }
    return is_removed;
}

// §4.1: "each server always uses the latest configuration found in its log". That includes going
// back after a truncation, and reading it from a snapshot. It matters when the server counts votes.
// quorum_recount judges how it counts copies. Cost: one comparison for each write and vote.
[[gnu::noinline]] void MembershipChecker::latest_configuration(const ObservedServer& s,
                                                               Facts facts) {
    if (cluster_.configurations.size() == 1) return;
    count_comparison(Check::latest_configuration);
    const Configuration& latest = cluster_.configuration_of(s);
    if (s.configuration == latest) return;
    if (uses_removed_configuration(s)) facts = {};
    facts.add(
        {{FindingFact::uses_saved_members, s.configuration == cluster_.saved_by(s)},
         {FindingFact::snapshot_not_restored, has({Evidence::states}) && s.applied < s.snapshot},
         {FindingFact::same_voters, have_same_voters(s.configuration, latest)}});
    report_with(Check::latest_configuration, facts, [&] {
        return details({"not_in_use", {s.self}},
                       "{} used the configuration '{}', but the latest one in its log, "
                       "counting any compacted entries, was '{}'.",
                       s.self, describe(s.configuration), describe(latest))
            .with_danger("It may count the wrong servers.");
    });
}

// A request never expires, because a forwarded proposal may arrive long after a later one.
void MembershipChecker::requested(const MemberRequest& request) {
    const Configuration& first = cluster_.configurations.front().configuration;
    const MemberRequest before = requested_.value_or(MemberRequest{
        first.voters(), first.learners(), NodeSet::first(max_nodes) - first.members()});
    requested_ = {before.voters | request.voters, before.learners | request.learners,
                  before.absent | request.absent};
}

// Each server is what it was at first, or what some request wanted it to be. On the way between
// voting and being absent, it may be a learner (§4.2.1). No other check sees a demotion of n3 that
// removes n3, because the administrator repeats the request, and that adds n3 again.
// Without any request, as in a journal, there is nothing to compare. Cost: O(1).
void MembershipChecker::members_as_requested(const ConfigurationEntry& committed) {
    if (!requested_) return;
    if (cluster_.is_forced && !members_as_requested_since_force(nobody, committed.configuration))
        return;
    count_comparison(Check::members_as_requested);
    const auto forbid = [&](NodeSet servers, const char* variant, const char* standing) {
        if (servers.is_empty()) return;
        report(Check::members_as_requested, [&] {
            return details({variant, {servers.lowest()}, {committed.id}},
                           "Entry {} was committed with the configuration '{}', but no request had "
                           "asked for {} to be {}.",
                           committed.id, describe(committed.configuration), servers.lowest(),
                           standing);
        });
    };
    const Configuration& now = committed.configuration;
    const MemberRequest& asked = *requested_;
    forbid(now.voters() - asked.voters, "voter", "a voter");
    forbid(now.learners() - asked.learners - (asked.voters & asked.absent), "learner", "a learner");
    forbid(NodeSet::first(max_nodes) - now.members() - asked.absent, "removed", "removed");
}

// Checks the members that a server of a forced cluster counts. A follower that replays its log may
// pass through the old members. A Raft that hides its log is judged only by its committed members.
void MembershipChecker::observe_since_force(const ObservedServer& s, const Observation& o) {
    if (ledger_.traits.hides_log) return;
    const auto counts_members = [](Role role) {
        return role != Role::follower && role != Role::learner;
    };
    if (o.kind == ObservationKind::role_changed && counts_members(o.role))
        members_as_requested_since_force(o.node, s.configuration);
    if (o.kind == ObservationKind::configured && counts_members(s.role))
        members_as_requested_since_force(o.node, o.configuration);
}

// The only members are the survivor and those that were added later. Returns true if that holds.
// `by` is nobody for the committed configuration. Cost: O(1).
bool MembershipChecker::members_as_requested_since_force(NodeId by, const Configuration& used) {
    count_comparison(Check::members_as_requested);
    const NodeSet leftover = used.members() - requested_->voters - requested_->learners;
    if (leftover.is_empty()) return true;
    report(Check::members_as_requested, [&] {
        const NodeId survivor = cluster_.configurations.front().configuration.voters().lowest();
        return details({"forced_cluster", {by, survivor}},
                       "After quorum-loss recovery from {}, the cluster used the configuration "
                       "'{}', although nobody had added {} to it.",
                       survivor, describe(used), list_of(leftover));
    });
    return false;
}

}  // namespace whitewater::raft
