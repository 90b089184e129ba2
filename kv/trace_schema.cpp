// The names in a trace of replicas and clients.
#include "kv/trace_schema.hpp"

#include <algorithm>
#include <utility>

#include <string>
#include <vector>

#include "raft/consensus.hpp"
#include "raft/safety/names.hpp"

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
}

// Sets the words of a label list, and adds the list if it doesn't exist.
void set_words(sim::Schema& schema, const char* name, std::vector<std::string> words) {
    for (sim::Schema::LabelList& list : schema.labels)
        if (list.name == name) {
            list.words = std::move(words);
            return;
        }
    schema.labels.push_back({name, std::move(words)});
}

}  // namespace

const sim::TraceFinding* finding_at(const sim::Trace& trace, const sim::Record& violation) {
    std::string_view check;
    for (const sim::Schema::LabelList& list : trace.schema.labels)
        if (list.name == "check" && violation.label < list.words.size())
            check = list.words[violation.label];
    // The finding that sets the verdict is listed first, even if advice came before it.
    std::vector<const sim::TraceFinding*> found;
    for (const sim::TraceFinding& finding : trace.findings)
        if (finding.name == check) found.push_back(&finding);
    std::stable_sort(found.begin(), found.end(), [](const auto* a, const auto* b) {
        return std::pair(a->event, a->gravity != "advice") <
               std::pair(b->event, b->gravity != "advice");
    });
    return violation.a >= 1 && violation.a <= found.size() ? found[violation.a - 1] : nullptr;
}

sim::Schema trace_schema() {
    sim::Schema schema = sim::simulator_schema();
    add_kinds(schema.kinds);
    add_details(schema.details);
    std::vector<std::string> messages;
    messages.reserve(raft::message_kind_count);
    for (int kind = 0; kind < raft::message_kind_count; ++kind)
        messages.emplace_back(raft::name_of(static_cast<raft::MessageKind>(kind)));
    set_words(schema, "message", std::move(messages));
    set_words(schema, "file", {"meta", "log", "snapshot"});
    std::vector<std::string> roles;
    for (int role = 0; role <= static_cast<int>(raft::Role::learner); ++role)
        roles.emplace_back(raft::name_of(static_cast<raft::Role>(role)));
    set_words(schema, "role", std::move(roles));
    set_words(schema, "reason",
              {"malformed", "stale_term", "stale_reply", "not_a_member", "sticky", "rival_leader",
               "contradicts_commit"});
    set_words(schema, "entry", {"noop", "command", "configuration"});
    set_words(schema, "effect",
              {"nothing", "executed", "duplicate", "outdated", "opened", "expired"});
    set_words(schema, "evidence",
              {"roles", "votes", "log", "disk", "recovery", "commits", "states", "votes_sent",
               "votes_received", "acks_sent", "matches", "configurations", "changes"});
    set_words(schema, "operation", {"get", "put", "delete", "append", "cas"});
    set_words(schema, "result",
              {"ok", "value", "none", "failed", "failed_seeing_value", "failed_seeing_none",
               "refused", "timeout"});
    set_words(schema, "step",
              {"other", "closing", "round", "wait", "at", "await", "elect", "let", "expect",
               "watch", "fault", "request", "operation", "load", "stop_load", "chaos", "repeat"});
    set_words(
        schema, "request",
        {"other", "transfer", "add", "add_learner", "promote", "remove", "members", "snapshot"});
    set_words(schema, "outcome",
              {"granted", "refused", "accepted", "rejected", "done", "busy", "opened", "expired"});
    set_words(schema, "refusal",
              {"none", "stale_term", "already_voted", "log_behind", "before_joining",
               "log_too_short", "conflict"});
    set_words(schema, "check", {raft::check_names().begin(), raft::check_names().end()});
    schema.fields = {"up",      "role",      "term",    "vote",  "leader",  "last",
                     "durable", "committed", "applied", "state", "deadline"};
    return schema;
}

}  // namespace whitewater::kv
