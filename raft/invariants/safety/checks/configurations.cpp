// Checks membership changes: which configuration may follow which, and which one a server uses.
#include <algorithm>

#include "raft/invariants/safety/checkers.hpp"
#include "raft/invariants/safety/checks/sentences.hpp"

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

// The checkers take a server's word only for the content of a new entry. Its log tells them which
// entry is in force. Cost: one lookup for each later configuration, and nearly always none.
const ConfigurationEntry& Checkers::configuration_at(const TermRuns& log, Index index) const {
    auto found = configurations_.rbegin();
    while (found + 1 != configurations_.rend() &&
           (found->id.index > index || !log.holds(found->id)))
        ++found;
    return *found;
}

// That is the latest one in its log, or the one on its disk if it switches when the write has
// ended. If it switches when it applies the entry, the checkers have only its word.
const Configuration& Checkers::counted_by(const ObservedServer& s) const {
    const Configuration& latest = configuration_of(s);
    if (s.configuration == latest) return latest;
    const bool is_taken_at_its_word = is_skipped(Check::latest_configuration);
    return is_taken_at_its_word || s.configuration == saved_by(s) ? s.configuration : latest;
}

// A server may switch to its latest configuration and use it before it says so.
[[gnu::noinline]] bool Checkers::is_majority_for(const ObservedServer& s, NodeSet nodes) const {
    return is_majority(nodes, counted_by(s)) || is_majority(nodes, configuration_of(s));
}

// A server that switches when a write has ended can get a new entry in the very call in which it
// takes up an earlier one, or returns to it. So its members may not be those of the new entry yet.
bool Checkers::may_use_earlier_entry(const ObservedServer& s, EntryId entry) const {
    // n4 writes entries 5 and 6 in two saves, and the first puts both on its disk. It takes up only
    // entry 5 then, so entry 6 would seem to change nothing.
    const bool changes_nothing =
        entry.index > Index{} &&
        configuration_at(s.log, previous(entry.index)).configuration == s.configuration;
    if (changes_nothing) return true;
    const auto is_in_use = [&](const ConfigurationEntry& each) {
        return each.id < entry && each.configuration == s.configuration;
    };
    return !s.disk.holds(entry) &&
           (!has({Evidence::changes}) || std::ranges::any_of(configurations_, is_in_use));
}

bool Checkers::has_leader_with(EntryId entry) const {
    return std::ranges::any_of(servers_, [entry](const ObservedServer& other) {
        return other.role == Role::leader && other.log.holds(entry);
    });
}

// The first server to use an entry tells what it holds. If that is in doubt, a later one does.
void Checkers::configured(ObservedServer& s, const Observation& o) {
    for (const NodeId id : s.configuration.members() - o.configuration.members())
        s.followers[id].match = {};
    s.former_configurations.push_back({s.configuration, event_});
    s.configuration = o.configuration;
    s.configured = o.entry.index;
    const bool is_in_doubt = may_use_earlier_entry(s, o.entry);
    auto place = std::ranges::partition_point(configurations_,
                                              [&o](const auto& each) { return each.id < o.entry; });
    if (place != configurations_.end() && place->id == o.entry) {
        // n2 has the members of a snapshot up to entry 5, and installs one up to entry 7. Until it
        // has restored that, it may name entry 5 for the new members, which corrects nothing.
        if (o.entry.index < s.snapshot) return;
        // n1 removes its entry 5, returns to the members of entry 1, and gets entries 5 to 7. Once
        // it has saved them, it corrects our guess about entry 7, even if that changes nothing.
        const bool is_correction = s.disk.holds(o.entry) && place->configuration != o.configuration;
        if (is_in_doubt && !is_correction) return;
        const bool was_guess = std::erase(configurations_in_doubt_, o.entry) > 0;
        if (!was_guess || place->configuration == o.configuration) return;
        place = configurations_.erase(place);
    }
    const ConfigurationEntry before = configuration_at(s.log, o.entry.index);
    // n1 removes its entry 2, returns to the first members, and gets entries 2 to 5 from n4. If
    // entry 5 changes the members, n4 shows that. A guess would have n4 count the first members.
    const bool is_guess_of_change = is_in_doubt && o.configuration != before.configuration;
    if (is_guess_of_change && s.role != Role::leader && has_leader_with(o.entry)) return;
    if (is_in_doubt) configurations_in_doubt_.push_back(o.entry);
    if (s.role == Role::leader || !is_in_doubt) overlapping_quorums(s, before.configuration);
    if (s.role == Role::leader) {
        one_change_at_a_time(s, o.entry, before.id);
        one_change_at_a_time_of_terms(s, o.entry, before.configuration);
    }
    configurations_.insert(place, {o.entry, o.configuration});
}

// The new server has promised nothing.
void Checkers::replaced(ObservedServer& s) {
    const NodeId id = s.self;
    s = {};
    s.self = id;
}

// §4.1, Figure 4.3: servers switch at different times, so "any majority of the old cluster overlaps
// with any majority of the new cluster". Cost: O(1) for each new configuration.
void Checkers::overlapping_quorums(const ObservedServer& s, const Configuration& before) {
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
void Checkers::one_change_at_a_time(const ObservedServer& s, EntryId entry, EntryId before) {
    count_comparison(Check::one_change_at_a_time);
    discover_committed_changes(s, entry);
    if (committed_.holds(before)) return;
    bool overlap = true;
    for (const ConfigurationEntry& each : configurations_without(entry))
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
void Checkers::one_change_at_a_time_of_terms(const ObservedServer& s, EntryId entry,
                                             const Configuration& before) {
    const bool is_single_step = !before.is_joint() && !s.configuration.is_joint() &&
                                !have_same_voters(before, s.configuration);
    if (!is_single_step || entry.term != s.term) return;
    discover_commit(s, {s.term, next(s.log.last_before(s.term))});
    if (committed_.last().term >= s.term) return;
    std::optional<ConfigurationEntry> rival;
    for (const ConfigurationEntry& each : configurations_without(entry))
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
bool Checkers::uses_removed_configuration(const ObservedServer& s) const {
    bool is_removed = false;
    for (const ConfigurationEntry& each : configurations_) {
        if (!have_same_voters(each.configuration, s.configuration)) continue;
        if (s.log.holds(each.id)) return false;
        is_removed = is_removed || each.id.index <= s.log.last().index;
    }
    return is_removed;
}

// §4.1: "each server always uses the latest configuration found in its log". That includes going
// back after a truncation, and reading it from a snapshot. It matters when the server counts votes.
// quorum_recount judges how it counts copies. Cost: one comparison for each write and vote.
[[gnu::noinline]] void Checkers::latest_configuration(const ObservedServer& s, Facts facts) {
    if (configurations_.size() == 1) return;
    count_comparison(Check::latest_configuration);
    const Configuration& latest = configuration_of(s);
    if (s.configuration == latest) return;
    if (uses_removed_configuration(s)) facts = {};
    facts.add(
        {{FindingFact::uses_saved_members, s.configuration == saved_by(s)},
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
void Checkers::requested(const MemberRequest& request) {
    const Configuration& first = configurations_.front().configuration;
    const MemberRequest before = requested_.value_or(MemberRequest{
        first.voters(), first.learners(), NodeSet::first(max_nodes) - first.members()});
    requested_ = {before.voters | request.voters, before.learners | request.learners,
                  before.absent | request.absent};
}

// Each server is what it was at first, or what some request wanted it to be. On the way between
// voting and being absent, it may be a learner (§4.2.1). No other check sees a demotion of n3 that
// removes n3, because the administrator repeats the request, and that adds n3 again.
// Without any request, as in a journal, there is nothing to compare. Cost: O(1).
void Checkers::members_as_requested(const ConfigurationEntry& committed) {
    if (!requested_) return;
    if (is_forced_ && !members_as_requested_since_force(nobody, committed.configuration)) return;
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

// Checks that a server heeds the members that it knows to be committed.

namespace {

Facts facts_of_pending_change(const ObservedServer& s, const ConfigurationEntry& waiting) {
    return {{FindingFact::same_voters, have_same_voters(s.configuration, waiting.configuration)},
            {FindingFact::is_sole_voter, is_majority(NodeSet::of(s.self), waiting.configuration)}};
}

// The initial members need no commit, unless the log begins with an entry that holds them, as in
// LogCabin. A spare with such a log knows no more than a server whose removal is still pending.
bool knows_to_be_committed(const ObservedServer& s, const ConfigurationEntry& latest) {
    if (s.commit > Index{0}) return latest.id.index <= s.commit;
    const bool is_learner = latest.configuration.members().contains(s.self);
    return latest.id.index == Index{0} && (is_learner || s.log.last().index == Index{0});
}

}  // namespace

// Returns the last configuration that the server has committed but not yet applied, or nullptr.
// Only a Raft that switches when it applies can have one. If no server has applied an entry so far,
// its members are unknown, so it doesn't count.
const ConfigurationEntry* Checkers::unapplied_change(const ObservedServer& s) const {
    if (has({Evidence::configurations})) return nullptr;
    const ConfigurationEntry& committed = configuration_at(s.log, s.commit);
    const bool is_behind =
        committed.id.index > s.configured && committed.configuration != s.configuration;
    return is_behind ? &committed : nullptr;
}

// Reports a server that begins an election although it knows that it has no vote, or although it
// hasn't applied a committed change of members.
//
// §4.2.2: a removed server must stand until its removal is committed, because it may have the only
// log that can win. After that, it has no reason to, and a learner never had one (§4.2.1). A leader
// that loses its vote may go on, because it begins no election. So may a candidate: n2 enters term
// 3 as a voter, and its disk is slow. It switches to the entry that demotes it when that is saved,
// and its requests leave only later, once its vote is saved, too.
//
// §4.1 lets only neighboring configurations be in use together. A server that switches when it
// applies is already one behind its log. If it also stands while a committed change waits, it can
// be two behind, and win with a majority that shares no server with the present one.
// Cost: two lookups for each election.
[[gnu::noinline]] void Checkers::committed_configuration_at_election(const ObservedServer& s) {
    count_comparison(Check::committed_configuration);
    const ConfigurationEntry& latest = configuration_at(s.log, s.log.last().index);
    const NodeSet voters = s.configuration.voters() | latest.configuration.voters();
    if (!voters.contains(s.self) && !s.began_term_as_voter && knows_to_be_committed(s, latest)) {
        // Each fact holds only until the server follows the leader of a later term.
        // raft/invariants/judge/table.cpp decides which facts excuse the election.
        const Facts facts{
            {FindingFact::refused_a_candidate, s.refused_in >= s.followed_in},
            {FindingFact::chosen_as_learner, s.chosen_as_learner_in >= s.followed_in}};
        return report_with(Check::committed_configuration, facts, [&] {
            return details({"no_vote", {s.self}},
                           "{} began an election for term {}, although it has no vote in the "
                           "committed configuration '{}'.",
                           s.self, s.term, describe(latest.configuration))
                .with_danger("Such a server can depose a leader, or even become one.");
        });
    }
    const ConfigurationEntry* waiting = unapplied_change(s);
    if (waiting == nullptr) return;
    report_with(Check::committed_configuration, facts_of_pending_change(s, *waiting), [&] {
        return details({"early_election", {s.self}, {waiting->id}},
                       "{} asked for votes in term {} with the configuration '{}', although it "
                       "had already committed '{}' in entry {}.",
                       s.self, s.term, describe(s.configuration), describe(waiting->configuration),
                       waiting->id)
            .with_danger("If that change replaces voters, it may win with the old ones.");
    });
}

// Checks that a leader has applied the last committed change of members before it appends the next.
// Otherwise, it still counts the voters from two changes ago, while its followers may soon use the
// newest ones, and their majorities need not overlap. Cost: one lookup for each change.
[[gnu::noinline]] void Checkers::committed_configuration_at_change(const ObservedServer& s,
                                                                   EntryId entry) {
    count_comparison(Check::committed_configuration);
    const ConfigurationEntry* waiting = unapplied_change(s);
    if (waiting == nullptr) return;
    report_with(Check::committed_configuration, facts_of_pending_change(s, *waiting), [&] {
        return details({"early_change", {s.self}, {entry, waiting->id}},
                       "{}, leader of term {}, proposed a membership change as entry {}, although "
                       "it had committed '{}' in entry {} and did not use that yet.",
                       s.self, s.term, entry, describe(waiting->configuration), waiting->id)
            .with_danger("If that change replaces voters, it may commit with the old ones.");
    });
}

}  // namespace whitewater::raft
