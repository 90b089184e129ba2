// Lists the texts (signatures) that identified findings before they had IDs. Never reword them.
#include "raft/invariants/safety/old_signatures.hpp"

#include <fmt/args.h>
#include <fmt/format.h>

#include <algorithm>
#include <span>

namespace whitewater::raft {

namespace {

struct Row {
    std::string_view key;   // a final * stands for any ending
    std::string_view text;  // each {} stands for a value from the run, such as a role
};

// The texts (signatures) that identified safety violations in earlier releases, by ID. A signature
// was "CHECK: " and this text.
constexpr Row violations[] = {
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

// The texts (signatures) that identified broken protocol rules in earlier releases, by ID. A
// signature was "audit:RULE: a server " and this text.
constexpr Row audit_rules[] = {
    {"audit_adopts_higher_terms.wrong_term", "did not end in the higher of the two terms"},
    {"audit_answers_candidates.granted", "granted a vote that it must refuse"},
    {"audit_answers_candidates.kept_running",
     "granted its vote, but went on with its own election"},
    {"audit_answers_candidates.no_answer", "did not answer"},
    {"audit_answers_candidates.refused", "refused a good candidate"},
    {"audit_answers_candidates.waited_for_disk", "let the answer to a pre-vote wait for its disk"},
    {"audit_changes_members.no_change", "appended a configuration that changes nothing"},
    {"audit_changes_members.no_next_step", "did not take the next step"},
    {"audit_changes_members.too_early", "changed them too early"},
    {"audit_check_quorum.kept_leading", "went on without a quorum"},
    {"audit_check_quorum.stepped_down", "stepped down without a reason"},
    {"audit_compaction.discarded_wrongly", "discarded nothing or all of its log"},
    {"audit_compaction.kept_replaced", "kept what a durable snapshot replaces"},
    {"audit_compaction.lost_snapshot", "did not keep the snapshot"},
    {"audit_compaction.wrong_base", "kept more or less of its log than followers may need"},
    {"audit_compaction.wrong_time", "was wrong about when to take a snapshot"},
    {"audit_consistency_check.commit_index", "did not commit exactly what the message allows"},
    {"audit_consistency_check.conflict_hint", "did not say where the conflict begins"},
    {"audit_consistency_check.match_index", "did not acknowledge exactly the entries that it got"},
    {"audit_consistency_check.missed_conflict", "did not report the conflict"},
    {"audit_consistency_check.no_answer", "did not answer"},
    {"audit_consistency_check.not_followed", "did not follow the sender"},
    {"audit_consistency_check.read_round", "did not return the read round"},
    {"audit_consistency_check.refused", "refused entries that fit its log"},
    {"audit_consistency_check.stale_term", "did not tell the sender that its term is over"},
    {"audit_consistency_check.waited_for_log", "let the answer to a heartbeat wait for its log"},
    {"audit_dropped_messages.unreported", "did not report that it dropped the message"},
    {"audit_dropped_messages.wrong_reason", "dropped the message for a reason that doesn't apply"},
    {"audit_dropped_messages.wrong_report",
     "reported the wrong sender, term, or role for a dropped message"},
    {"audit_drops_forgeries.accepted",
     "then accepted a variant of that message that no server can send"},
    {"audit_effects.deadline", "reported another deadline than its own"},
    {"audit_effects.old_bytes", "kept the bytes of an earlier step"},
    {"audit_effects.proposal", "did not answer each command once"},
    {"audit_effects.reads", "did not report each read that it allowed"},
    {"audit_effects.restored_twice", "restored a snapshot twice"},
    {"audit_flow_control.batch", "sent too large a batch"},
    {"audit_flow_control.held_back", "held back entries that a follower needs"},
    {"audit_flow_control.probe", "did not wait for the answer to its probe"},
    {"audit_flow_control.snapshot_state", "was wrong about whether a follower needs a snapshot"},
    {"audit_flow_control.window", "exceeded its window"},
    {"audit_flow_control.wrong_entries", "skipped or repeated entries"},
    {"audit_forged_records.log", "would read an impossible log"},
    {"audit_forged_records.term", "would read an impossible term"},
    {"audit_ignores_disruptions.not_ignored",
     "did not ignore the request, although it had a current leader"},
    {"audit_learners.wrong_role", "was wrong about whether it is a learner"},
    {"audit_lease.unused", "did not use its lease"},
    {"audit_lease.wrong_end", "was wrong about the end of its lease"},
    {"audit_leaves_joint.wrong_time", "did not leave a joint configuration at the right time"},
    {"audit_lost_files.missing_file", "would start without one of its files"},
    {"audit_lost_files.missing_vote", "would start without any copy of its vote"},
    {"audit_messages.cumulative", "marked the wrong messages as cumulative"},
    {"audit_messages.label", "sent a message that differs from its label"},
    {"audit_messages.unreadable", "sent a message that nobody can read"},
    {"audit_observations.configuration", "did not report its configuration"},
    {"audit_observations.configuration_twice", "reported a configuration twice"},
    {"audit_observations.durable_twice", "reported a durable write twice"},
    {"audit_observations.entry", "reported another entry than the one in its log"},
    {"audit_observations.false_progress", "reported progress that it had not made"},
    {"audit_observations.hash", "left an entry out of its log's hash"},
    {"audit_observations.log", "did not report its log, its snapshot, or its commit index"},
    {"audit_observations.log_change", "did not report each change of its log"},
    {"audit_observations.match_index", "did not report the sender's match index"},
    {"audit_observations.role", "did not report its role or its leader"},
    {"audit_observations.snapshot_source", "reported the wrong source of a snapshot"},
    {"audit_observations.term_or_vote", "did not report its term or its vote"},
    {"audit_observations.votes", "became leader without reporting the votes of a majority"},
    {"audit_randomized_timeouts.repeated", "used the same election timeout again and again"},
    {"audit_read_index.out_of_order", "answered a read twice or out of order"},
    {"audit_read_index.refused", "refused a read although it leads"},
    {"audit_read_index.stale", "allowed a read that may be stale"},
    {"audit_read_index.unanswered", "left a read without its answer"},
    {"audit_read_rounds.delayed", "let reads wait for a round"},
    {"audit_read_rounds.needless", "started a needless round"},
    {"audit_read_rounds.not_broadcast", "did not send the new round to everybody"},
    {"audit_receives_chunks.no_acknowledgement", "did not acknowledge a snapshot that it has"},
    {"audit_receives_chunks.not_saved", "did not save each new chunk once"},
    {"audit_receives_chunks.wrong_progress", "did not say how much it has received"},
    {"audit_recovery.different_state", "would restart with another state"},
    {"audit_retires.no_handover", "did not hand over after its removal"},
    {"audit_rot.counted_copy", "would count a rotten sector as a copy of its vote"},
    {"audit_rot.log_unprotected", "did not protect its log from rot"},
    {"audit_rot.lost_vote", "would lose its vote with one rotten sector"},
    {"audit_rot.rotten_log", "would start with a rotten log"},
    {"audit_rot.snapshot_unprotected", "did not protect its snapshot from rot"},
    {"audit_rot.vote_copies", "did not keep two copies of its vote"},
    {"audit_saves_chunks.not_resumed", "would not resume a transfer after a restart"},
    {"audit_sends_chunks.held_back", "held back a chunk"},
    {"audit_sends_chunks.no_wait", "did not wait for an answer"},
    {"audit_sends_chunks.wrong_chunk", "did not send the next chunk"},
    {"audit_starts_elections.pre_votes", "did not ask everybody for a pre-vote"},
    {"audit_starts_elections.votes", "did not ask everybody for a vote"},
    {"audit_syncs.missing", "did not sync a write"},
    {"audit_takes_commands.overload", "did not say whether it is overloaded"},
    {"audit_takes_commands.wrong_answer", "was wrong about whether it can take a command"},
    {"audit_takes_over.wrong_reason", "was wrong about why it stands"},
    {"audit_takes_over.wrong_term", "did not start an election exactly if it may"},
    {"audit_timer.election_timeout", "did not wait for one election timeout"},
    {"audit_timer.heartbeat_interval", "did not wait for one heartbeat interval"},
    {"audit_timer.missed_heartbeat", "did not send everybody a heartbeat"},
    {"audit_timer.missing", "had no timer"},
    {"audit_timer.moved", "moved its timer"},
    {"audit_timer.needless", "had a needless timer"},
    {"audit_torn_log.kept", "kept a torn write"},
    {"audit_torn_log.refused", "would take a torn write for corruption"},
    {"audit_torn_log.revived", "would revive a torn write"},
    {"audit_torn_vote.lost", "began a write during which a crash loses its last vote"},
    {"audit_transfer.timeout_now", "did not send timeout_now exactly when its successor was ready"},
    {"audit_transfer.wrong_time", "did not begin or end a transfer at the right time"},
};

// The whole texts (signatures) that identified the remaining findings in earlier releases, by ID.
// Failures that an adapter reports had their name as signature, so they need no row.
constexpr Row others[] = {
    {"linearizability.no_order", "linearizability"},
    {"linearizability.undecided", "linearizability"},
    {"unobserved_violation.real_time_order", "unobserved_violation"},
    {"recovery.no_leader", "recovery: had not elected a leader"},
    {"recovery.no_service", "recovery: had not served every client"},
    {"recovery.no_convergence", "recovery: had not converged"},
    {"recovery.open_request", "recovery: a request had not taken effect"},
    {"recovery.refused_files", "recovery: a server refused its own files"},
    {"limit.reached", "limit"},
    {"time.stands_still", "time"},
    {"flood.messages", "flood"},
    {"events.too_many", "events"},
    {"determinism.runs_differ", "determinism"},
    {"determinism.keeps_state", "determinism: keeps state from one run to the next"},
    {"interrupted.by_user", "interrupted"},
    {"exception.uncaught", "exception"},
    {"lost.killed", "lost"},
    {"property.failed", "property: {}"},
    {"vacuity_check.nothing_happened", "vacuity_check"},
    {"vacuity_check.no_effect_*", "vacuity_check: '{}' never took effect"},
    {"vacuity_check.idle_clause_*", "vacuity_check: the chaos clause '{}' never took effect"},
    {"vacuity_check.no_input_*", "vacuity_check: '{}' checked nothing"},
    {"vacuity_check.no_success_*", "vacuity_check: '{}' achieved nothing"},
    {"always.*", "always: {}"},
    {"at.*", "at: {}"},
    {"await.*", "await: {}"},
    {"elect.*", "elect: {}"},
    {"expect.*", "expect: {}"},
    {"never.*", "never: {}"},
    {"outcome.*", "outcome: {}"},
    {"selector.*", "selector: {}"},
    {"budget.*", "budget: {}"},
    {"check.*", "check:{}"},
    {"invariant.*", "invariant:{}"},
    {"assertion.*", "assertion `{}` failed in {} ({})"},
    {"crash.*", "crash{}: {}"},
    {"exit.*", "exit{}"},
    {"hang.*", "hang{}"},
};

// The old paths of the sources that have a CHECK, by which earlier releases identified its failure.
// The first row that matches counts. A row for a folder keeps the name of the file.
constexpr Row paths[] = {
    {"kv/store/transaction_execution.cpp", "kv/transactions/execution.cpp"},
    {"raft/guest/own_files/own_store.cpp", "raft/guest/files/own_store.cpp"},
    {"raft/guest/own_state/own_state.cpp", "raft/guest/state/own_snapshots.cpp"},
    {"raft/invariants/audit/audited_server.cpp", "raft/audit/audited_server.cpp"},
    {"raft/server/server.cpp", "raft/server.cpp"},
    {"scenarios/adapters/transport/pipes.cpp", "scenarios/programs/transport/pipes.cpp"},
    {"scenarios/campaign/pages/replay_page.cpp", "tools/whitewater/report/replay_page.cpp"},
    {"scenarios/explain/statements/statement.cpp", "kv/explanation/claims/statement.cpp"},
    {"scenarios/explain/events/event_formatter.cpp", "scenarios/failure/event_formatter.cpp"},
    {"scenarios/harm/futures.cpp", "scenarios/failure/harm/futures.cpp"},
    {"scenarios/language/parse/fault.cpp", "scenarios/language/parse/machine_fault.cpp"},
    {"scenarios/language/print/printer.cpp", "scenarios/language/print/setup.cpp"},
    {"scenarios/rafts/deferred_object.cpp", "tools/whitewater/adapters/guest/deferred_object.cpp"},
    {"scenarios/run/real_files/real_folder.cpp", "scenarios/runner/folder/real_folder.cpp"},
    {"scenarios/swarm/opponent_script.cpp", "scenarios/search/swarm/opponent/script.cpp"},
    {"sim/disk/file_system/power_loss.cpp", "sim/disk/files/power_loss.cpp"},
    {"sim/faults/kinds.cpp", "sim/base/fault.cpp"},
    {"sim/trace/deflate/deflate.cpp", "sim/trace/deflate.cpp"},
    {"sim/trace/files/chunk.cpp", "sim/trace/chunk_encoder.cpp"},
    {"tools/whitewater/traces/show.cpp", "tools/whitewater/recordings/traces/show/show.cpp"},
    {"kv/client/*", "kv/"},
    {"kv/cluster/observers/*", "kv/"},
    {"kv/linearizability/history/*", "kv/linearizability/"},
    {"kv/replica/*", "kv/"},
    {"raft/core/*", "raft/"},
    {"raft/guest/bookkeeping/*", "raft/guest/"},
    {"raft/guest/harness/*", "raft/guest/"},
    {"raft/invariants/safety/*", "raft/safety/"},
    {"scenarios/campaign/runs/*", "tools/whitewater/campaign/workers/"},
    {"scenarios/campaign/save/*", "tools/whitewater/campaign/save/"},
    {"scenarios/swarm/*", "scenarios/search/swarm/"},
    {"sim/trace/files/*", "sim/trace/"},
    {"sim/world/*", "sim/"},
};

// The words of earlier releases for the call in which a process died (Activity::call). A call
// without a row is named after a kind of message.
constexpr Row calls[] = {
    {"start", "started"},
    {"end_of_save", "handled the end of a save"},
    {"membership_change", "handled a membership change"},
};

// Returns the text for this key, or "".
std::string_view text_for(std::string_view key, std::span<const Row> rows) {
    for (const Row& row : rows)
        if (row.key.ends_with('*') ? key.starts_with(row.key.substr(0, row.key.size() - 1))
                                   : key == row.key)
            return row.text;
    return {};
}

}  // namespace

std::string old_signature(std::string_view id, const std::vector<std::string>& parts) {
    std::string form(text_for(id, others));
    if (const std::string_view text = text_for(id, violations); !text.empty())
        form = fmt::format("{}: {}", id.substr(0, id.find('.')), text);
    const auto needed = static_cast<std::size_t>(std::ranges::count(form, '{'));
    if (form.empty() || parts.size() < needed) return std::string(id);
    fmt::dynamic_format_arg_store<fmt::format_context> arguments;
    for (const std::string& part : parts) arguments.push_back(part);
    return fmt::vformat(form, arguments);
}

std::string old_rule_words(std::string_view rule, std::string_view variant, std::string_view what) {
    if (variant.empty()) return fmt::format("a server {}", what);
    const std::string_view text = text_for(fmt::format("audit_{}.{}", rule, variant), audit_rules);
    return text.empty() ? "" : fmt::format("a server {}", text);
}

std::vector<std::pair<std::string, std::string>> described_ids() {
    std::vector<std::pair<std::string, std::string>> descriptions;
    descriptions.reserve(std::size(violations) + std::size(audit_rules));
    for (const Row& row : violations)
        descriptions.emplace_back(row.key, fmt::format(fmt::runtime(row.text), "server"));
    for (const Row& row : audit_rules)
        descriptions.emplace_back(row.key, fmt::format("a server {}", row.text));
    return descriptions;
}

std::string old_path(const std::string& file) {
    const std::string_view moved = text_for(file, paths);
    if (moved.ends_with('/')) return std::string(moved) + file.substr(file.rfind('/') + 1);
    return moved.empty() ? file : std::string(moved);
}

std::string old_call_words(std::string_view call) {
    if (call.empty()) return {};
    if (const std::string_view text = text_for(call, calls); !text.empty())
        return fmt::format(" while a server {}", text);
    return fmt::format(" while a server handled {} {}",
                       call.find_first_of("aeio") == 0 ? "an" : "a", call);
}

}  // namespace whitewater::raft
