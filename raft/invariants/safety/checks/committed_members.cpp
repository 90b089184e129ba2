// Checks that a server heeds the members that it knows to be committed.
#include "raft/invariants/safety/checks/subjects.hpp"

namespace whitewater::raft {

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

void CommittedMembersChecker::entered_term(const ObservedServer& s) {
    candidates_[s.self].began_term_as_voter = s.configuration.voters().contains(s.self);
}

// Usually, its first request shows that a server campaigns. But that request may leave before the
// status says so, and the only voter sends none.
void CommittedMembersChecker::role_changed(const ObservedServer& s, Role before) {
    const bool has_asked = s.role == Role::candidate && s.asked_in == s.term;
    const bool wins_at_once =
        s.role == Role::leader && before != Role::candidate && s.elected_in != s.term;
    if (before != s.role && (has_asked || wins_at_once)) committed_configuration_at_election(s);
}

void CommittedMembersChecker::sent(const ObservedServer& s, const SentMessage& m) {
    const bool answers_candidate =
        m.kind == MessageKind::request_vote_reply || m.kind == MessageKind::pre_vote_reply;
    if (answers_candidate && !m.grants) candidates_[s.self].refused_in = s.term;
    if (m.kind == MessageKind::timeout_now && s.configuration.learners().contains(m.to))
        candidates_[m.to].chosen_as_learner_in = m.term;
}

// Returns the last configuration that the server has committed but not yet applied, or nullptr.
// Only a Raft that switches when it applies can have one. If no server has applied an entry so far,
// its members are unknown, so it doesn't count.
const ConfigurationEntry* CommittedMembersChecker::unapplied_change(const ObservedServer& s) const {
    if (has({Evidence::configurations})) return nullptr;
    const ConfigurationEntry& committed = cluster_.configuration_at(s.log, s.commit);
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
[[gnu::noinline]] void CommittedMembersChecker::committed_configuration_at_election(
    const ObservedServer& s) {
    count_comparison(Check::committed_configuration);
    const Candidate& candidate = candidates_[s.self];
    const ConfigurationEntry& latest = cluster_.configuration_at(s.log, s.log.last().index);
    const NodeSet voters = s.configuration.voters() | latest.configuration.voters();
    if (!voters.contains(s.self) && !candidate.began_term_as_voter &&
        knows_to_be_committed(s, latest)) {
        // Each fact holds only until the server follows the leader of a later term.
        // raft/invariants/judge/table.cpp decides which facts excuse the election.
        const Facts facts{
            {FindingFact::refused_a_candidate, candidate.refused_in >= s.followed_in},
            {FindingFact::chosen_as_learner, candidate.chosen_as_learner_in >= s.followed_in}};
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
[[gnu::noinline]] void CommittedMembersChecker::committed_configuration_at_change(
    const ObservedServer& s, EntryId entry) {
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
