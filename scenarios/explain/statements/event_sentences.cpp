// A sentence for each kind of event that an explanation can mention.
#include "scenarios/explain/statements/event_sentences.hpp"

#include <fmt/format.h>

#include <utility>

#include "sim/trace/fault_events.hpp"

namespace whitewater::explain {

namespace {

// Returns the form that the table has for `key`, or else `otherwise`.
template <class Key, std::size_t size>
const char* form_in(const std::pair<Key, const char*> (&table)[size], Key key,
                    const char* otherwise) {
    for (const auto& [known, form] : table)
        if (known == key) return form;
    return otherwise;
}

constexpr std::pair<CrashStyle, const char*> crash_forms[] = {
    {CrashStyle::losing, "{nodes} crashed and lost everything {it} had not synced."},
    {CrashStyle::keeping, "{nodes} crashed, but {its} unsynced writes still reached the {disk}."},
    {CrashStyle::prefix, "{nodes} crashed and may have lost any part of {its} unsynced writes."},
    {CrashStyle::any, "{nodes} crashed and may have lost any part of {its} unsynced writes."},
    {CrashStyle::garbling,
     "{nodes} crashed, and a sector that was being written may hold garbage."},
    {CrashStyle::tearing, "{nodes} crashed, and {its} unsynced writes may be lost or torn."},
    {CrashStyle::killed, "{nodes} went down without a power loss, so {its} writes remained."},
    {CrashStyle::stopped, "{nodes} shut down."},
};

// filled_in() says what the names in braces mean in the next three tables.
//
// A client's operation ends when the client receives the answer, which may be after a crash of the
// server. So these sentences are about the client.
constexpr std::pair<ResultWord, const char*> result_forms[] = {
    {ResultWord::ok, "{node} received {server}'s acknowledgment of {request}."},
    {ResultWord::value, "{answer}: {value}."},
    {ResultWord::none, "{answer}: there is no such key."},
    {ResultWord::failed, "{answer}: the value did not match."},
    {ResultWord::failed_seeing_none, "{answer}: nothing to match, because there is no such key."},
    {ResultWord::failed_seeing_value, "{answer}: the value did not match, it was {value}."},
    {ResultWord::refused, "{operation} was refused."},
    // A client also gives up if a retry is refused, because an earlier attempt may take effect.
    {ResultWord::timeout, "{node} gave up on {request}, and never learned its outcome."},
};

constexpr std::pair<kv::Effect, const char*> applied_forms[] = {
    {kv::Effect::duplicate,
     "{node} skipped {entry}, {request}, as a retry of an operation that it had already executed."},
    {kv::Effect::outdated, "{node} skipped {entry}, {request}, as an old retry."},
    {kv::Effect::opened, "{node} opened a session with {entry}, for {request}."},
    {kv::Effect::expired, "{node} skipped {entry}, {request}, because its session had expired."},
};

constexpr std::pair<TraceKind, const char*> event_forms[] = {
    // A server also reports its configuration after a restart, when it isn't new.
    {TraceKind::configured, "{node} now used the configuration \"{text}\", {entry}."},
    {TraceKind::members, "By now, the configuration \"{text}\", {entry}, was committed."},
    {TraceKind::transferring, "{node} began to transfer its leadership to {server}."},
    {TraceKind::role_changed, "{node} became a {role} in term {term}."},
    {TraceKind::voted, "{node} voted for {peer} in term {term}."},
    {TraceKind::vote_sent, "{node} sent {peer} its vote for term {term}."},
    {TraceKind::invoke, "{node} called {request}."},
    // For a client's first request, the entry may only open its session.
    {TraceKind::proposed, "{node}, as leader, appended {entry} for {request}."},
    {TraceKind::truncated, "{node} truncated its log from entry {index} on."},
    // A guest has this event also for a snapshot from its leader, if its log has that entry.
    {TraceKind::snapshot_taken, "{node} saved a snapshot up to {entry}."},
    {TraceKind::snapshot_loaded, "{node} loaded a snapshot up to {entry} from {peer}."},
    {TraceKind::committed, "{node} advanced its commit index to {index}."},
    {TraceKind::appended, "{node} appended {entry}."},
    {TraceKind::read_confirmed, "{node} allowed reads at index {index}."},
    {TraceKind::read_served,
     "{node} served {request} from its own store, which had applied the log up to entry {index}."},
    {TraceKind::converged, "All running servers had the same log and state."},
    {TraceKind::match_advanced, "{node} noted that {peer} has its log up to entry {index}."},
    {TraceKind::requested, "The administrator asked for \"{text}\"."},
};

// Returns the form for an event of the program. Some kinds have another one for a special case.
const char* form_of(const CitedEvent& event) {
    const Record& record = event.record;
    const auto kind = static_cast<TraceKind>(record.kind);
    if (record.kind == sim::Kind::file_error)
        return "{node}'s save failed, because it could not write to its {text} file.";
    if (record.kind == sim::Kind::sync_failed)
        return "{node}'s save failed, because it could not sync its disk.";
    if (kind == TraceKind::result)
        return form_in(result_forms, static_cast<ResultWord>(record.label), "{operation} ended.");
    if (kind == TraceKind::applied && event.request.empty())
        return "{node} applied {entry}, which holds no command.";
    if (kind == TraceKind::applied)
        return form_in(applied_forms, static_cast<kv::Effect>(record.label),
                       "{node} applied {entry}, {request}.");
    // Without an entry, these are the first members, or any whose index the guest doesn't report.
    if (kind == TraceKind::configured && record.a == 0)
        return "{node} used the configuration \"{text}\".";
    if (kind == TraceKind::members && record.a == 0)
        return "The first configuration was \"{text}\".";
    if (kind == TraceKind::transferring && record.peer == nobody)
        return "{node} gave up its leadership transfer.";
    if (kind == TraceKind::voted && record.peer == nobody)
        return "{node} forgot its vote, although it stayed in term {term}.";
    if (kind == TraceKind::snapshot_loaded && record.peer == nobody)
        return "{node} loaded a snapshot up to {entry} from its disk.";
    // A guest that knows of no leader names itself as the sender.
    if (kind == TraceKind::snapshot_loaded && record.peer == record.node)
        return "{node} loaded a snapshot up to {entry}.";
    return form_in(event_forms, kind, "Event {seq} happened on {node}.");
}

std::string filled_in(const char* form, const CitedEvent& event) {
    const Record& record = event.record;
    const std::string node = name_of(record.node);
    const std::string server = record.peer == nobody ? "a server" : name_of(record.peer);
    const std::string request = kv::quoted_request(event.request);
    const auto write =
        kv::is_final_label(event.request) ? kv::final_write_of(event.text) : std::nullopt;
    const std::string value =
        write ? "the value of " + *write : '"' + kv::shortened(event.text) + '"';
    const std::string entry = kv::name(entry_of(record));
    return fmt::format(
        fmt::runtime(form), fmt::arg("node", node), fmt::arg("server", server),
        fmt::arg("peer", record.peer == record.node ? "itself" : name_of(record.peer)),
        fmt::arg("request", request), fmt::arg("entry", entry), fmt::arg("seq", record.seq),
        fmt::arg("answer", node + " received " + server + "'s answer to " + request),
        fmt::arg("text", event.text), fmt::arg("value", value),
        fmt::arg("operation", kv::operation_text(record.node, event.request)),
        fmt::arg("term", raft::Term{record.term}), fmt::arg("index", record.a),
        fmt::arg("role", kv::spaced(raft::name_of(static_cast<raft::Role>(record.label)))));
}

std::string lease_sentence(const Record& record) {
    const std::string node = name_of(record.node);
    if (record.b == 0) return node + " gave up its lease.";
    const Time end{static_cast<std::int64_t>(record.b)};
    if (end == Time::never())
        return fmt::format("{}'s lease in term {} now had no end.", node, raft::Term{record.term});
    return fmt::format("{}'s lease in term {} now lasted until {}{}.", node,
                       raft::Term{record.term}, to_text(end),
                       end > record.time ? ", for another " + span_text(end - record.time) : "");
}

// Returns what a fault means if it has no event that shows it.
const char* meaning_of(const FaultRow& fault) {
    constexpr std::pair<std::string_view, const char*> meanings[] = {
        {"crash_at", "The crash had to wait for that action"},
        {"kill_at", "The kill had to wait for that action"},
        {"stop", "The shutdown began"},
        {"wipe", "The disk lost everything"},
        {"backup", "The disk was copied"},
        {"restore", "The disk lost everything since its backup"},
        {"damage", "Such messages now arrived with wrong bits"},
        {"disk_slow", "Each sync now took that much longer"},
        {"apply_slow", "Committed commands now waited there that long before they were applied"},
        {"snapshot_fails_once", "The next snapshot of the state machine had to fail"},
        {"restore_fails_once", "The next restore of the state machine had to fail"},
        {"disk_full", "No file could grow any more"},
        {"meta_rots", "A bit flipped in one stored copy of the term and vote"},
        {"log_rots", "A bit flipped in a durable record of the log"},
        {"snapshot_rots", "A bit flipped in the stored snapshot"},
        {"end_lost", "A file lost its end"},
        {"file_missing", "A file vanished"},
        {"clock_step", "The clock jumped"},
        {"clock_drift", "The clock now ran at another rate than the others"},
        {"clock_freezes", "The clock stopped, and with it the timers"},
    };
    const char* const usual =
        fault.verb == "disk" ? "The disk now reported errors" : "The fault began";
    return form_in(meanings, fault.label, usual);
}

}  // namespace

std::string crash_sentence(NodeSet nodes, const Record& crash) {
    const bool is_one = nodes.size() == 1;
    const auto style = static_cast<CrashStyle>(crash.label);
    return fmt::format(fmt::runtime(form_in(crash_forms, style, "{nodes} crashed.")),
                       fmt::arg("nodes", list_of(nodes)), fmt::arg("it", is_one ? "it" : "they"),
                       fmt::arg("its", is_one ? "its" : "their"),
                       fmt::arg("disk", is_one ? "disk" : "disks"));
}

std::string restart_sentence(NodeSet nodes, const Record& recovered) {
    const std::string vote = recovered.peer == nobody
                                 ? "no vote"
                                 : fmt::format("a vote for {}", name_of(recovered.peer));
    const std::string log = recovered.a == 0 ? "an empty log"
                                             : fmt::format("a log of {} {}", recovered.a,
                                                           recovered.a == 1 ? "entry" : "entries");
    return fmt::format("{} restarted in term {} with {} and {}.", list_of(nodes),
                       raft::Term{recovered.term}, vote, log);
}

std::string sentence_after(const CitedEvent& step, const CitedEvent& event) {
    const Record& record = event.record;
    const bool is_said = step.text.starts_with(event.text);
    if (has_kind(record, TraceKind::invoke))
        return fmt::format("{} began to send it to the servers.", name_of(record.node));
    if (kv::is_planned_restart(record)) return sentence_about(event);
    if (has_kind(record, TraceKind::requested) && is_said &&
        kv::RequestKind{record.label} != kv::RequestKind::operation)
        return "The administrator began to ask the leader for it.";
    if (record.kind != Kind::fault_on) return sentence_about(event);
    return fmt::format("{}{}.", meaning_of(sim::row_of(record)),
                       is_said ? "" : " (" + event.text + ")");
}

std::string sentence_about(const CitedEvent& event) {
    const Record& record = event.record;
    if (record.kind == Kind::disk_lost)
        return fmt::format("Of the {} bytes of its {} that {} had not synced, {} survived.",
                           record.a, kv::file_phrase(static_cast<raft::FileId>(record.label)),
                           name_of(record.node), record.b == 0 ? "none" : std::to_string(record.b));
    if (record.kind == Kind::crash) return crash_sentence(NodeSet::of(record.node), record);
    if (record.kind == Kind::pause) return fmt::format("{} paused.", name_of(record.node));
    if (record.kind == Kind::resume) return fmt::format("{} resumed.", name_of(record.node));
    // Not shortened: without its middle, a list of nodes would mean something else.
    if (record.kind == Kind::fault_on) return fmt::format("A fault began: {}.", event.text);
    if (record.kind == Kind::fault_off) return fmt::format("A fault ended: {}.", event.text);
    if (has_kind(record, TraceKind::recovered))
        return restart_sentence(NodeSet::of(record.node), record);
    if (has_kind(record, TraceKind::leased)) return lease_sentence(record);
    if (step_kind(record) == StepKind::closing)
        return "After the last step, Whitewater returned the network to its setup, healed the "
               "disks and the clocks, and scheduled a final write and read for each client.";
    if (has_kind(record, TraceKind::step))
        return fmt::format("Scenario step: {}.", kv::shortened(event.text));
    return filled_in(form_of(event), event);
}

}  // namespace whitewater::explain
