// The names in a trace of replicas and clients.
#include "kv/trace_schema.hpp"

#include <string>
#include <vector>

#include "raft/consensus.hpp"
#include "raft/safety/names.hpp"

namespace whitewater::kv {

namespace {

using Row = sim::Schema::KindRow;

Row row(TraceKind kind, const char* name) {
    Row result;
    result.kind = static_cast<sim::Kind>(kind);
    result.name = name;
    return result;
}

Row row(TraceKind kind, const char* name, const char* a) {
    Row result = row(kind, name);
    result.a = a;
    return result;
}

Row row(TraceKind kind, const char* name, const char* a, const char* b) {
    Row result = row(kind, name, a);
    result.b = b;
    return result;
}

Row labeled(Row row_without, const char* list) {
    row_without.label = list;
    return row_without;
}

void add_kinds(std::vector<Row>& kinds) {
    kinds.push_back(row(TraceKind::recovered, "recovered", "last_index", "last_term"));
    kinds.push_back(labeled(row(TraceKind::role_changed, "role"), "role"));
    kinds.push_back(row(TraceKind::term_changed, "term"));
    kinds.push_back(row(TraceKind::voted, "vote"));
    kinds.push_back(row(TraceKind::vote_received, "vote_received"));
    kinds.push_back(labeled(row(TraceKind::appended, "append", "index", "log_hash"), "entry"));
    kinds.push_back(row(TraceKind::truncated, "truncate", "index"));
    kinds.push_back(row(TraceKind::committed, "commit", "index", "log_hash"));
    kinds.push_back(labeled(row(TraceKind::applied, "apply", "index", "state_hash"), "effect"));
    kinds.push_back(row(TraceKind::match_advanced, "match", "index"));
    kinds.push_back(row(TraceKind::persisting, "persisting", "last_index", "token"));
    kinds.push_back(row(TraceKind::persisted, "persisted", "", "token"));
    kinds.push_back(row(TraceKind::vote_sent, "vote_sent"));
    kinds.push_back(row(TraceKind::ack_sent, "ack_sent", "index"));
    kinds.push_back(row(TraceKind::read_confirmed, "read_confirmed", "index"));
    kinds.push_back(labeled(row(TraceKind::ignored, "ignored"), "reason"));
    kinds.push_back(labeled(row(TraceKind::invoke, "invoke"), "operation"));
    kinds.push_back(labeled(row(TraceKind::result, "result", "index"), "result"));
    kinds.push_back(row(TraceKind::read_served, "read_served", "index"));
    kinds.push_back(labeled(row(TraceKind::step, "step", "line"), "step"));
    kinds.push_back(row(TraceKind::converged, "converged"));
    kinds.push_back(labeled(row(TraceKind::violation, "violation", "ordinal"), "check"));
    kinds.push_back(row(TraceKind::proposed, "proposed", "index"));
    kinds.push_back(labeled(row(TraceKind::unreported, "unreported"), "evidence"));
    kinds.push_back(row(TraceKind::snapshot_taken, "snapshot_taken", "index", "state_hash"));
    kinds.push_back(row(TraceKind::snapshot_loaded, "snapshot_loaded", "index", "log_hash"));
    kinds.push_back(row(TraceKind::restored, "restored", "index", "state_hash"));
    kinds.push_back(row(TraceKind::configured, "configured", "index"));
    kinds.push_back(row(TraceKind::transferring, "transferring"));
    kinds.push_back(row(TraceKind::leased, "leased", "", "until"));
    kinds.push_back(row(TraceKind::overloaded, "overloaded"));
    kinds.push_back(row(TraceKind::replaced, "replaced"));
    kinds.push_back(row(TraceKind::members, "members", "index"));
    kinds.push_back(labeled(row(TraceKind::requested, "requested"), "request"));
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

const sim::TraceFinding* finding_of(const sim::Trace& trace, const sim::Record& violation) {
    std::string_view check;
    for (const sim::Schema::LabelList& list : trace.schema.labels)
        if (list.name == "check" && violation.label < list.words.size())
            check = list.words[violation.label];
    std::uint64_t ordinal = 0;
    for (const sim::TraceFinding& finding : trace.findings)
        if (finding.name == check && ++ordinal == violation.a) return &finding;
    return nullptr;
}

sim::Schema trace_schema() {
    sim::Schema schema = sim::simulator_schema();
    add_kinds(schema.kinds);
    add_details(schema.details);
    std::vector<std::string> messages;
    for (int kind = 0; kind <= static_cast<int>(raft::MessageKind::other); ++kind)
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
               "votes_received", "acks_sent", "matches", "configurations"});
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
