// Decides which violations are known, and which follow from a known one.
#include "raft/invariants/safety/known.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "raft/invariants/judge/table.hpp"

namespace whitewater::raft {

// Decides whether a violation concerns a term or an entry that a broken rule, listed with
// `--known`, has put at risk.

namespace {

bool has_copy(const ObservedServer& server, EntryId entry) {
    return server.log.holds(entry) || server.disk.holds(entry);
}

// Returns true if no correct election can lose the entry (§3.6.2).
bool is_safe(EntryId entry, const ObservedCluster& cluster) {
    const NodeSet holders = cluster.durable_holders(entry, NodeSet::first(max_nodes));
    return cluster.committed.holds(entry) && cluster.can_commit(holders, entry.index) &&
           cluster.committed_in.term_at(entry.index) == entry.term;
}

// Returns true if the server's missing copy of the entry can explain `harm`. No commit counts a
// learner's copy, so a learner's loss explains only violations in which it is involved.
bool needed_copy_of(NodeId server, EntryId entry, const Violation& harm,
                    const ObservedCluster& cluster) {
    return cluster.voters_from(entry.index).contains(server) ||
           std::ranges::contains(harm.involved, server);
}

// Returns true if the first server that the violation names is in this term, or in an earlier one.
bool is_in_term_or_earlier(Term term, const Violation& violation, const ObservedCluster& cluster) {
    return !violation.involved.empty() &&
           cluster.servers[violation.involved.front().value].term <= term;
}

}  // namespace

// Remembers a broken rule that `--known` covers, and up to which index it puts entries at risk. A
// server may break the same rule at each write, so all its cases in one term share one Hazard.
void KnownHazards::note(const Violation& violation, const std::string& word,
                        const ObservedCluster& cluster) {
    if (violation.gravity != Gravity::hazard || violation.involved.empty()) return;
    // A needless election is safe, so it explains no other finding.
    if (violation.check == Check::pre_vote_first) return;
    const ObservedServer& server = cluster.servers[violation.involved.front().value];
    const Hazard fresh{word, violation.check, stake_of(violation), server.self, server.term};
    const auto existing = std::ranges::find_last_if(hazards_, [&](const Hazard& earlier) {
        return earlier.term == fresh.term && earlier.server == fresh.server &&
               earlier.stake == fresh.stake && earlier.check == fresh.check && earlier.word == word;
    });
    Hazard& hazard = existing.empty() ? hazards_.emplace_back(fresh) : existing.front();
    if (violation.entries.empty()) return;
    hazard.entry = violation.entries.front();
    if (hazard.first == Index{}) hazard.first = hazard.entry.index;
    hazard.reach = std::max(hazard.reach, hazard.entry.index);
    // A removal takes all later entries, too, although the violation names only one.
    if (hazard.stake == AtRisk::removed_entries)
        hazard.reach = std::max(hazard.reach, server.log.last().index);
}

// n2 puts the wrong members into its snapshot up to entry 9. That does no harm if it never restarts
// from that snapshot, and never sends it.
bool KnownHazards::Hazard::risks_everything(const ObservedCluster& cluster) const {
    if (stake != AtRisk::snapshot) return stake == AtRisk::everything;
    const auto has_loaded_it = [this](const ObservedServer& observed) {
        return first <= observed.loaded && observed.loaded <= reach;
    };
    return std::ranges::any_of(cluster.servers, has_loaded_it);
}

void KnownHazards::restarted(NodeId server, CastVote found) {
    for (Hazard& hazard : hazards_)
        if (hazard.server == server && found.term <= hazard.term)
            hazard.is_forgotten |= found.term < hazard.term || found.candidate == nobody;
}

std::string KnownHazards::cause_of(const Violation& violation,
                                   const ObservedCluster& cluster) const {
    for (const Hazard& hazard : std::views::reverse(hazards_))
        if (leads_to(hazard, violation, cluster)) return hazard.word;
    return {};
}

std::string KnownHazards::first_cause_of(const Violation& violation,
                                         const ObservedCluster& cluster) const {
    for (const Hazard& hazard : hazards_)
        if (leads_to(hazard, violation, cluster)) return hazard.word;
    return {};
}

bool KnownHazards::leads_to(const Hazard& hazard, const Violation& violation,
                            const ObservedCluster& cluster) const {
    const Check check = violation.check;
    if (!can_lead_to(hazard.check, check)) return false;
    return is_property(check) ? does_harm(hazard, violation, cluster)
                              : breaks_rule(hazard, violation, cluster);
}

// Returns true if the known `hazard` explains why another rule was broken, because both concern the
// same term or entry. n1 leads five voters, and commits entry 7 while only its own disk has it. An
// early acknowledgment of n2, listed with `--known`, doesn't explain that, because two copies are
// still no majority. Early acknowledgments of both n2 and n3 do.
bool KnownHazards::breaks_rule(const Hazard& hazard, const Violation& rule,
                               const ObservedCluster& cluster) const {
    if (hazard.risks_everything(cluster)) return true;
    if (hazard.stake == AtRisk::snapshot) return false;
    if (rule.entries.empty()) {
        // A rule without entries is about an election. An unsaved vote of n2 explains at once
        // that n1 won with too few durable votes. It explains a second vote of n2 only after a
        // restart has made n2 forget the first.
        const bool is_count = rule.check == Check::quorum_recount;
        const bool affects_election =
            hazard.stake == AtRisk::promised_vote
                ? is_count || hazard.is_forgotten
                : hazard.stake == AtRisk::election || hazard.stake == AtRisk::lease;
        // is_in_term_or_earlier() is false if `involved` is empty, so front() is safe.
        return affects_election && is_in_term_or_earlier(hazard.term, rule, cluster) &&
               (is_count || rule.involved.front() == hazard.server);
    }
    const EntryId entry = rule.entries.front();
    if (!hazard.covers(entry)) return false;
    if (hazard.stake != AtRisk::promised_entries) return true;
    // Count the real copies, and those that known hazards have promised.
    NodeSet counted = cluster.durable_holders(entry, NodeSet::first(max_nodes));
    for (const Hazard& other : hazards_)
        if (other.stake == AtRisk::promised_entries && other.covers(entry))
            counted.insert(other.server);
    return cluster.can_commit(counted, entry.index);
}

// Returns true if the known `hazard` explains the broken safety property `harm`. The harm must hit
// what the hazard put at risk, and the risk must have come true: the server has really forgotten
// its vote, or still lacks the entry.
bool KnownHazards::does_harm(const Hazard& hazard, const Violation& harm,
                             const ObservedCluster& cluster) {
    const auto is_about = [&](auto is_at_risk) {
        return std::ranges::any_of(
            harm.entries, [&](EntryId entry) { return hazard.covers(entry) && is_at_risk(entry); });
    };
    switch (hazard.stake) {
        case AtRisk::election:
            return is_in_term_or_earlier(hazard.term, harm, cluster);
        case AtRisk::promised_vote:
            return hazard.is_forgotten && is_in_term_or_earlier(hazard.term, harm, cluster);
        case AtRisk::promised_entries:
        case AtRisk::removed_entries:
            return is_about([&](EntryId entry) {
                return !has_copy(cluster.servers[hazard.server.value], entry) &&
                       needed_copy_of(hazard.server, entry, harm, cluster);
            });
        case AtRisk::commit:
            return is_about([&](EntryId entry) { return !is_safe(entry, cluster); });
        // A bad lease changes no log. cause_of_wrong_answer() deals with its stale reads.
        case AtRisk::lease:
            return false;
        case AtRisk::everything:
        case AtRisk::snapshot:
            break;
    }
    return hazard.risks_everything(cluster);
}

std::string KnownHazards::cause_of(Symptom symptom, const ObservedCluster& cluster) const {
    for (const Hazard& hazard : std::views::reverse(hazards_))
        if (explains(hazard, symptom, cluster)) return hazard.word;
    return {};
}

// Returns true if the known `hazard` explains a symptom, such as a stall or a server that stops.
// n2 acknowledges entry 7 too early, and loses it in a crash. Its leader believes that n2 has the
// entry, so it may never send it again, or fail an assertion. Broken rules that lose no entries
// never explain a server that stops.
bool KnownHazards::explains(const Hazard& hazard, Symptom symptom, const ObservedCluster& cluster) {
    const auto leader = std::ranges::find_if(cluster.servers, [&](const ObservedServer& server) {
        return server.leads_in(hazard.term);
    });
    const bool has_leader = leader != cluster.servers.end();
    if (hazard.stake == AtRisk::promised_entries || hazard.stake == AtRisk::removed_entries) {
        if (!has_leader) return false;
        // Ask for the leader's entry at that index, or for its last one if its log is shorter.
        const Index index = std::min(hazard.entry.index, leader->log.last().index);
        return !has_copy(cluster.servers[hazard.server.value], {leader->log.term_at(index), index});
    }
    if (symptom == Symptom::stop) return false;
    if (hazard.stake == AtRisk::snapshot) return hazard.risks_everything(cluster);
    if (hazard.stake == AtRisk::commit)
        return cluster.committed.last().index <= hazard.reach && !is_safe(hazard.entry, cluster);
    if (hazard.stake == AtRisk::promised_vote) return has_leader && hazard.is_forgotten;
    return has_leader || hazard.stake == AtRisk::everything;
}

// Lists which broken rules of Raft can break which others, and what each one puts at risk.

namespace {

using enum Check;

// Pairs of rules: a correct server can break the second because some server has broken the first.
// If n2 acknowledges an entry before it is on disk, a correct leader commits it with too few
// durable copies. For the safety properties that a rule can break, see harms_of().
constexpr std::pair<Check, Check> cause_effect_rules[] = {
    {persisted_before_sent, quorum_recount},
    {persisted_before_sent, acknowledged_before_durable},
    {persisted_before_sent, vote_once_per_term},
    {counts_votes_sent, quorum_recount},
    {match_is_acknowledged, quorum_recount},
    {match_is_acknowledged, acknowledged_before_durable},
    {quorum_recount, acknowledged_before_durable},
    {leader_commits_first, acknowledged_before_durable},
    {contiguous_log, keeps_committed},
    {removes_only_conflicts, keeps_committed},
    {removes_only_conflicts, acknowledged_before_durable},
    {keeps_committed, acknowledged_before_durable},
    {durable_state_recovered, vote_once_per_term},
    {durable_state_recovered, acknowledged_before_durable},
    {monotonic_term, vote_once_per_term},
    {monotonic_term, keeps_saved_vote},
    {keeps_saved_vote, vote_once_per_term},
    {latest_configuration, members_as_requested},
    {latest_configuration, quorum_recount},
    {latest_configuration, acknowledged_before_durable},
    {latest_configuration, overlapping_quorums},
    {overlapping_quorums, acknowledged_before_durable},
    {one_change_at_a_time, acknowledged_before_durable},
    {committed_configuration, quorum_recount},
    {committed_configuration, acknowledged_before_durable},
    {latest_configuration, read_is_confirmed},
    {snapshot_members, snapshot_members},
    {snapshot_members, latest_configuration},
    {snapshot_members, members_as_requested},
    {snapshot_members, quorum_recount},
    {snapshot_members, acknowledged_before_durable},
    {exclusive_lease, exclusive_lease},
};

// Returns true if no other server can make a correct one break this rule. For example, a correct
// server never votes twice in a term, even after the logs have diverged.
bool is_local_rule(const Violation& violation) {
    constexpr Check rules[] = {
        counts_votes_sent,     vote_once_per_term,      monotonic_term,  match_is_acknowledged,
        commits_own_term_only, durable_state_recovered, keeps_saved_vote};
    return stake_of(violation) == AtRisk::promised_vote ||
           std::ranges::contains(rules, violation.check);
}

}  // namespace

// Returns what a broken rule puts at risk, which limits the later violations that it can explain. A
// rule about configurations or about who may lead risks everything. For most others, it matters
// whether the violation names an entry, or is only about a term or a vote.
AtRisk stake_of(const Violation& hazard) {
    const Check check = hazard.check;
    if (check == overlapping_quorums || check == one_change_at_a_time ||
        check == latest_configuration || check == contiguous_log || check == members_as_requested ||
        check == committed_configuration || check == entries_from_winner)
        return AtRisk::everything;
    if (check == snapshot_members) return AtRisk::snapshot;
    if (check == exclusive_lease || check == read_covers_writes || check == read_is_confirmed)
        return AtRisk::lease;
    if (hazard.entries.empty())
        return check == persisted_before_sent ? AtRisk::promised_vote : AtRisk::election;
    if (check == persisted_before_sent) return AtRisk::promised_entries;
    const bool is_removal = check == removes_only_conflicts || check == keeps_committed ||
                            check == durable_state_recovered;
    return is_removal ? AtRisk::removed_entries : AtRisk::commit;
}

bool can_lead_to(Check cause, Check effect) {
    if (is_property(effect)) return harms_of(cause).contains(effect);
    return std::ranges::contains(cause_effect_rules, std::pair(cause, effect));
}

const ExcusedViolation* divergence_in(const std::vector<ExcusedViolation>& excused) {
    for (const ExcusedViolation& known : excused)
        if (known.violation.gravity == Gravity::harm &&
            can_lead_to(known.violation.check, state_machine_safety))
            return &known;
    return nullptr;
}

// Once a violation listed with `--known` has made the logs diverge, it explains most later ones.
// There are two exceptions. First, n1 commits entry 5 without a majority (quorum_recount), and that
// same event replaces a committed entry (state_machine_safety). The missing majority caused the
// known violation, so it is still reported. Second, a server has no excuse for breaking a rule that
// doesn't depend on the others.
std::string harm_behind(const Violation& violation, const std::vector<ExcusedViolation>& excused) {
    if (violation.check == read_covers_writes)
        return cause_of_wrong_answer(violation.event, violation.involved, excused);
    const ExcusedViolation* harm = divergence_in(excused);
    if (harm == nullptr || violation.event < harm->violation.event) return {};
    if (violation.gravity != Gravity::hazard) return harm->word;
    const bool is_cause = violation.event == harm->violation.event &&
                          can_lead_to(violation.check, harm->violation.check);
    return is_cause || is_local_rule(violation) ? "" : harm->word;
}

// Looks for an earlier known violation that can break linearizability. A broken property or a wrong
// configuration explains any wrong answer, but a bad lease only those of the servers involved.
std::string cause_of_wrong_answer(std::uint64_t event, const std::vector<NodeId>& servers,
                                  const std::vector<ExcusedViolation>& excused) {
    for (const ExcusedViolation& known : excused) {
        const Violation& cause = known.violation;
        if (cause.event > event || cause.gravity == Gravity::advice ||
            !can_lead_to(cause.check, linearizability))
            continue;
        // `--known unobserved_violation` covers a stale read index that no client noticed. It
        // doesn't cover a wrong answer that a client got.
        const CheckRow& row = check_row(cause.check);
        if (row.precedence != Precedence::usual && check_in(known.word) != row.name) continue;
        const bool has_answered =
            std::ranges::any_of(servers, [&](NodeId id) { return known.servers.contains(id); });
        if (cause.gravity == Gravity::harm || stake_of(cause) == AtRisk::everything ||
            (stake_of(cause) == AtRisk::lease && has_answered))
            return known.word;
    }
    return {};
}

}  // namespace whitewater::raft
