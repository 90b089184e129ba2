// The names in a trace of replicas and clients.
//
// sim/trace/trace.hpp and trace_schema.hpp describe the kinds. A program that reads traces also
// needs these special cases:
//
//   timer_fired  A timer also fires when its cause sets the node's clock back.
//   deliver      `copy` is 0 for the original, and otherwise counts the duplicates.
//   crash        With the styles `killed` and `stopped`, only the process ended. If a server stops
//                by itself, the cause is the fault_on of its disk, or its boot.
//   file_call    The text of a rename is "OLD -> NEW".
//   recovered    One `append` follows for each entry on the disk.
//   vote         Without a peer, the server has cleared its vote.
//   truncate     If the peer is the node itself, its store has failed to write these entries.
//   persisted    All writes with smaller tokens are durable, too.
//   overloaded   The leader refused a command, because too many entries are uncommitted.
//   replaced     The node returns with an empty or older disk.
//   forced       A new cluster begins, which may use the terms and indexes of the old one again.
//   invoke       If the operation must use a certain server, that is the peer.
//   result       With own_state, a write whose outcome is unknown has the result `timeout`. One
//                that was certainly refused has the text "never happened".
//
// With hidden_log, `commit` and `apply` only repeat a server's status, and the numbers of
// `recovered` mean nothing.
//
// kv/replica/message_details.cpp chooses the details of a message, and sim/trace/fault_events.cpp
// those of a fault. A fault of machines has `nodes`, one of links or messages has `from` and `to`,
// and a partition has `groups`. An empty set is left out, so a `heal` without `nodes` heals
// everything.
#include "kv/store/trace_schema.hpp"

#include <string>
#include <vector>

#include "raft/interface/consensus.hpp"
#include "raft/invariants/safety/names.hpp"

namespace whitewater::kv {

namespace {

void add_kinds(std::vector<sim::Schema::KindRow>& kinds) {
    using enum TraceKind;
    const auto add = [&kinds](TraceKind kind, const char* name, const char* label = "",
                              const char* a = "", const char* b = "") {
        kinds.push_back({static_cast<sim::Kind>(kind), name, label, a, b});
    };
    add(recovered, "recovered", "", "last_index", "last_term");
    add(role_changed, "role", "role");
    add(term_changed, "term");
    add(voted, "vote");
    add(vote_received, "vote_received");
    add(appended, "append", "entry", "index", "log_hash");
    add(truncated, "truncate", "", "index");
    add(committed, "commit", "", "index", "log_hash");
    add(applied, "apply", "effect", "index", "state_hash");
    add(match_advanced, "match", "", "index");
    add(persisting, "persisting", "", "last_index", "token");
    add(persisted, "persisted", "", "", "token");
    add(vote_sent, "vote_sent");
    add(ack_sent, "ack_sent", "", "index");
    add(read_confirmed, "read_confirmed", "", "index");
    add(ignored, "ignored", "reason");
    add(invoke, "invoke", "operation");
    add(result, "result", "result", "index");
    add(read_served, "read_served", "", "index");
    add(step, "step", "step", "line");
    add(converged, "converged");
    add(violation, "violation", "check", "ordinal");
    add(proposed, "proposed", "", "index");
    add(unreported, "unreported", "evidence");
    add(snapshot_taken, "snapshot_taken", "", "index", "state_hash");
    add(snapshot_loaded, "snapshot_loaded", "", "index", "log_hash");
    add(restored, "restored", "", "index", "state_hash");
    add(configured, "configured", "", "index");
    add(transferring, "transferring");
    add(leased, "leased", "", "", "until");
    add(overloaded, "overloaded");
    add(replaced, "replaced");
    add(members, "members", "", "index");
    add(requested, "requested", "request");
    add(stalled, "stall", "", "lasting_us");
    add(observed, "observed", "", "position", "data_hash");
    add(forced, "forced", "", "index", "kept_until");
}

void add_details(std::vector<sim::Schema::DetailRow>& details) {
    using enum TraceDetail;
    using Type = sim::DetailType;
    const auto add = [&details](TraceDetail key, const char* name, Type type = Type::number,
                                const char* words = "") {
        details.push_back({static_cast<sim::DetailKey>(key), name, type, words});
    };
    add(voters, "voters", Type::nodes);
    add(old_voters, "old_voters", Type::nodes);
    add(learners, "learners", Type::nodes);
    add(lasting_us, "lasting_us");
    add(for_load, "for_load", Type::flag);
    add(of_voters, "of_voters");
    add(to_elect, "to_elect");
    add(to_commit, "to_commit");
    add(resumes_term, "resumes_term", Type::flag);
    add(paired_terms, "paired_terms", Type::flag);
    add(read_index, "read_index");
    add(acknowledged, "acknowledged");
    add(own_state, "own_state", Type::flag);
    add(hidden_log, "hidden_log", Type::flag);
    add(subscriber, "subscriber");
    add(from_position, "from_position");
    add(progress, "progress", Type::flag);
    add(read_arrived, "read_arrived");
    add(old_version, "old_version", Type::flag);
    add(new_version, "new_version", Type::flag);
    add(pre_vote, "pre_vote", Type::flag);
    add(outcome, "outcome", Type::word, "outcome");
    add(reason, "reason", Type::word, "refusal");
    add(prev_index, "prev_index");
    add(prev_term, "prev_term");
    add(last_term, "last_term");
    add(commit, "commit");
    add(next_index, "next_index");
    add(conflict_term, "conflict_term");
    add(offset, "offset");
    add(end, "end");
    add(size, "size");
    add(leader, "leader", Type::node);
    add(retransmission, "retransmission", Type::flag);
}

// Returns the names of the first `count` values of an enum.
template <class Enum>
std::vector<std::string> names_up_to(int count) {
    std::vector<std::string> names;
    names.reserve(static_cast<std::size_t>(count));
    for (int value = 0; value < count; ++value)
        names.emplace_back(raft::name_of(static_cast<Enum>(value)));
    return names;
}

}  // namespace

sim::Schema trace_schema() {
    sim::Schema schema = sim::simulator_schema();
    add_kinds(schema.kinds);
    add_details(schema.details);
    for (sim::Schema::LabelList& list : schema.labels) {
        if (list.name == "message")
            list.words = names_up_to<raft::MessageKind>(raft::message_kind_count);
        if (list.name == "file") list.words = {"meta", "log", "snapshot"};
    }
    constexpr int role_count = static_cast<int>(raft::Role::learner) + 1;
    const std::vector<sim::Schema::LabelList> labels = {
        {"role", names_up_to<raft::Role>(role_count)},
        {"reason",
         {"malformed", "stale_term", "stale_reply", "not_a_member", "sticky", "rival_leader",
          "contradicts_commit"}},
        {"entry", {"noop", "command", "configuration"}},
        {"effect", {"nothing", "executed", "duplicate", "outdated", "opened", "expired"}},
        {"evidence",
         {"roles", "votes", "log", "disk", "recovery", "commits", "states", "votes_sent",
          "votes_received", "acks_sent", "matches", "configurations", "changes", "members",
          "members_of_snapshots", "message_kinds", "message_terms", "reply_answers",
          "ack_indexes"}},
        {"operation", {"get", "put", "delete", "append", "cas", "call"}},
        {"result",
         {"ok", "value", "none", "failed", "failed_seeing_value", "failed_seeing_none", "refused",
          "timeout"}},
        {"step",
         {"other", "closing", "round", "wait", "at", "await", "elect", "let", "expect", "watch",
          "fault", "request", "operation", "load", "stop_load", "chaos", "repeat"}},
        {"request",
         {"other", "transfer", "add", "add_learner", "promote", "remove", "members", "snapshot",
          "operation", "force_cluster", "upgrade", "downgrade", "restart"}},
        {"outcome",
         {"granted", "refused", "accepted", "rejected", "done", "busy", "opened", "expired",
          "unknown"}},
        {"refusal",
         {"none", "stale_term", "already_voted", "log_behind", "before_joining", "log_too_short",
          "conflict"}},
        {"check", {raft::check_names().begin(), raft::check_names().end()}},
    };
    schema.labels.append_range(labels);
    schema.fields = {"up",      "role",      "term",    "vote",  "leader",  "last",
                     "durable", "committed", "applied", "state", "deadline"};
    return schema;
}

}  // namespace whitewater::kv
