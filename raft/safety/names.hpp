// The names of all checks, as they appear in verdicts, reports, and `must violate`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

namespace whitewater::raft {

// Everything that is checked, in the order of reports. The printed name is that of the enumerator.
enum class Check : std::uint8_t {
    // Properties: what users rely on.
    election_safety,       // §3.4, Figure 3.2: a term has at most one leader
    leader_append_only,    // §3.5: a leader never overwrites or removes entries of its own log
    log_matching,          // §3.5: logs that share an index and term are identical up to there
    leader_completeness,   // §3.6: every later leader has every committed entry
    state_machine_safety,  // §3.6.3: no two servers apply different commands at one index
    durability,            // an acknowledged write is never lost
    exactly_once,          // §6.3: a command takes effect once; reported by kv
    linearizability,       // §6.3: the history is linearizable; reported by its own checker

    // Rules: how Raft keeps these properties.
    persisted_before_sent,  // §3.8: what a message promises is durable before the message is sent
    quorum_recount,     // §3.4, §3.5: a majority elected each leader and has each committed entry
    counts_votes_sent,  // §3.4: a candidate counts only votes sent to it in its term
    match_is_acknowledged,        // §3.5: a match index is no higher than what was acknowledged
    commits_own_term_only,        // §3.6.2: a leader counts replicas only for entries of its term
    leader_commits_first,         // §3.5: no server commits an entry before a leader does
    commit_within_log,            // §3.5: a server commits only entries that are in its log
    apply_within_commit,          // Figure 3.1: lastApplied never passes commitIndex
    acknowledged_before_durable,  // §3.5, §3.8: a majority has a write before its client is told
    contiguous_log,               // §3.5: a log has no holes
    removes_only_conflicts,       // §3.5: a follower keeps entries that match the leader's
    keeps_committed,              // §3.6: a server never removes what it knows to be committed
    durable_state_recovered,      // §3.8: a restart recovers everything that was durable
    monotonic_term,               // §3.3: a term never decreases, even across restarts
    monotonic_commit,             // Figure 3.1: commitIndex never decreases
    monotonic_match,              // Figure 3.1: matchIndex never decreases
    vote_once_per_term,           // §3.4: a server votes for at most one candidate per term
    overlapping_quorums,          // §4.1: majorities of neighboring configurations share a server
    one_change_at_a_time,         // §4.1: a configuration is committed before the next one begins
    latest_configuration,         // §4.1: a server uses the latest configuration in its log
    exclusive_lease,              // §6.4.1: no two servers have a lease at the same time
};

inline constexpr std::size_t check_count = 29;
inline constexpr Check first_rule_check = Check::persisted_before_sent;

std::string_view name_of(Check check);
// Returns nullopt if no check has that name.
std::optional<Check> check_named(std::string_view name);
// Returns all names, properties first.
std::span<const std::string_view> check_names();

constexpr bool is_property(Check check) {
    return check < first_rule_check;
}

}  // namespace whitewater::raft
