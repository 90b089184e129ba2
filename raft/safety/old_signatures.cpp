// The table of old signatures. Never reword it.
#include "raft/safety/old_signatures.hpp"

#include <fmt/format.h>

namespace whitewater::raft {

namespace {

struct Relation {
    std::string_view id;
    std::string_view text;  // followed the name of the check; {} stands for the role
};

constexpr Relation relations[] = {
    {"election_safety.elected_twice", "one server elected twice in one term"},
    {"election_safety.two_leaders", "two leaders in one term"},
    {"leader_append_only.removed_own_entries", "a leader removed its own entries"},
    {"log_matching.different_predecessor", "same entry, different term before it"},
    {"log_matching.different_contents", "same entry, different contents"},
    {"leader_completeness.at_election", "elected without a committed entry"},
    {"leader_completeness.at_commit", "committed an entry that a later leader lacks"},
    {"state_machine_safety.applied_again", "applied an index again"},
    {"state_machine_safety.applied_with_gap", "applied with a gap"},
    {"state_machine_safety.different_states", "same entries, different states"},
    {"state_machine_safety.snapshot_not_committed", "a snapshot ends with an uncommitted entry"},
    {"state_machine_safety.snapshot_differs", "a snapshot differs from the state at its index"},
    {"durability.overwritten", "another entry was committed in place of an acknowledged write"},
    {"durability.at_election", "elected without an acknowledged write"},
    {"durability.at_acknowledgement", "acknowledged a write that a later leader lacks"},
    {"persisted_before_sent.vote", "a vote was sent before it was durable"},
    {"persisted_before_sent.other_entries", "a server acknowledged entries that it doesn't have"},
    {"persisted_before_sent.acknowledgement", "an acknowledgement was sent before it was durable"},
    {"persisted_before_sent.vote_request",
     "a candidate asked for votes before its term was durable"},
    {"persisted_before_sent.replication", "a leader sent a message before its term was durable"},
    {"quorum_recount.votes", "a leader without a majority of durable votes"},
    {"quorum_recount.acknowledgements",
     "a leader committed without a majority of durable acknowledgements"},
    {"counts_votes_sent.not_sent",
     "a candidate counted a vote that was not sent to it in its term"},
    {"match_is_acknowledged.too_high", "a match index is higher than what was acknowledged"},
    {"commits_own_term_only.other_term",
     "a leader committed an entry of another term by counting replicas"},
    {"leader_commits_first.too_early", "a server committed an entry before any leader did"},
    {"commit_within_log.missing_entry", "committed an entry that is not in its log"},
    {"apply_within_commit.too_early", "applied beyond its commit index"},
    {"acknowledged_before_durable.no_majority",
     "a write was acknowledged before a majority had it on disk"},
    {"contiguous_log.gap", "a hole in a log"},
    {"removes_only_conflicts.matching_entries", "removed entries that match the leader's log"},
    {"keeps_committed.removed", "removed committed entries"},
    {"durable_state_recovered.vote", "a restart forgot a durable vote"},
    {"durable_state_recovered.entries", "a restart lost durable entries"},
    {"monotonic_term.decreased", "a server's term decreased"},
    {"monotonic_commit.decreased", "a commit index decreased"},
    {"monotonic_match.decreased", "a match index decreased"},
    {"vote_once_per_term.two_votes", "votes for two candidates in one term"},
    {"overlapping_quorums.disjoint", "neighboring configurations have separate majorities"},
    {"one_change_at_a_time.not_committed", "a change began before the last one was committed"},
    {"latest_configuration.not_in_use",
     "a server used another configuration than the latest in its log"},
    {"state_machine_safety.committed_other_entry", "a {} committed a different entry"},
    {"state_machine_safety.applied_uncommitted", "a {} applied an uncommitted entry"},
    {"state_machine_safety.applied_other_entry", "a {} applied a different entry"},
    {"durability.converged_log", "the converged log lacks an acknowledged write"},
    {"durability.converged_state", "the converged state lacks an acknowledged write"},
    {"exclusive_lease.two_leases", "a server had a lease during the lease of another"},
    {"exclusive_lease.commit", "a server committed an entry during the lease of another"},
    {"exactly_once.executed_again", "a retry was executed again"},
};

}  // namespace

std::string old_signature(std::string_view id, Role role) {
    for (const Relation& each : relations)
        if (each.id == id)
            return fmt::format("{}: {}", id.substr(0, id.find('.')),
                               fmt::format(fmt::runtime(each.text), name_of(role)));
    return std::string(id);
}

}  // namespace whitewater::raft
