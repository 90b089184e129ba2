// Lists which broken rules of Raft can break which others, and what each one puts at risk.
#include "raft/invariants/safety/follows.hpp"

#include <algorithm>
#include <utility>

namespace whitewater::raft {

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
           std::count(std::begin(rules), std::end(rules), check_of(violation)) > 0;
}

}  // namespace

Check check_of(const Violation& violation) {
    return *check_named(violation.property);
}

// Returns what a broken rule puts at risk, which limits the later violations that it can explain. A
// rule about configurations or about who may lead risks everything. For most others, it matters
// whether the violation names an entry, or is only about a term or a vote.
AtRisk stake_of(const Violation& hazard) {
    const Check check = check_of(hazard);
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
    return std::count(std::begin(cause_effect_rules), std::end(cause_effect_rules),
                      std::pair(cause, effect)) > 0;
}

const ExcusedViolation* divergence_in(const std::vector<ExcusedViolation>& excused) {
    for (const ExcusedViolation& known : excused)
        if (known.violation.gravity == Gravity::harm &&
            can_lead_to(check_of(known.violation), state_machine_safety))
            return &known;
    return nullptr;
}

// Once a violation listed with `--known` has made the logs diverge, it explains most later ones.
// There are two exceptions. First, n1 commits entry 5 without a majority (quorum_recount), and that
// same event replaces a committed entry (state_machine_safety). The missing majority caused the
// known violation, so it is still reported. Second, a server has no excuse for breaking a rule that
// doesn't depend on the others.
std::string harm_behind(const Violation& violation, const std::vector<ExcusedViolation>& excused) {
    if (check_of(violation) == read_covers_writes)
        return cause_of_wrong_answer(violation.event, violation.involved, excused);
    const ExcusedViolation* harm = divergence_in(excused);
    if (harm == nullptr || violation.event < harm->violation.event) return {};
    if (violation.gravity != Gravity::hazard) return harm->word;
    const bool is_cause = violation.event == harm->violation.event &&
                          can_lead_to(check_of(violation), check_of(harm->violation));
    return is_cause || is_local_rule(violation) ? "" : harm->word;
}

// Looks for an earlier known violation that can break linearizability. A broken property or a wrong
// configuration explains any wrong answer, but a bad lease only those of the servers involved.
std::string cause_of_wrong_answer(std::uint64_t event, const std::vector<NodeId>& servers,
                                  const std::vector<ExcusedViolation>& excused) {
    for (const ExcusedViolation& known : excused) {
        const Violation& cause = known.violation;
        if (cause.event > event || cause.gravity == Gravity::advice ||
            !can_lead_to(check_of(cause), linearizability))
            continue;
        // `--known unobserved_violation` covers a stale read index that no client noticed. It
        // doesn't cover a wrong answer that a client got.
        if (is_early_warning(cause.property) && check_in(known.word) != cause.property) continue;
        const bool has_answered = std::any_of(
            servers.begin(), servers.end(), [&](NodeId id) { return known.servers.contains(id); });
        if (cause.gravity == Gravity::harm || stake_of(cause) == AtRisk::everything ||
            (stake_of(cause) == AtRisk::lease && has_answered))
            return known.word;
    }
    return {};
}

}  // namespace whitewater::raft
