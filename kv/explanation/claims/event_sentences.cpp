// A sentence for each kind of event that an explanation can mention.
#include <fmt/format.h>

#include <utility>

#include "kv/explanation/claims/links.hpp"
#include "kv/explanation/claims/phrases.hpp"
#include "kv/explanation/claims/sentences.hpp"
#include "kv/observe/trace_words.hpp"
#include "kv/trace_schema.hpp"
#include "sim/fault.hpp"

namespace whitewater::kv {

using sim::Kind;
using sim::Record;

std::string crash_sentence(NodeSet nodes, const Record& crash) {
    const std::string names = list_of(nodes);
    const bool is_one = nodes.size() == 1;
    switch (static_cast<CrashStyle>(crash.label)) {
        case CrashStyle::losing:
            return fmt::format("{} crashed and lost everything {} had not synced.", names,
                               is_one ? "it" : "they");
        case CrashStyle::keeping:
            return fmt::format("{} crashed, but {} unsynced writes still reached the {}.", names,
                               is_one ? "its" : "their", is_one ? "disk" : "disks");
        case CrashStyle::prefix:
        case CrashStyle::any:
            return fmt::format("{} crashed and may have lost any part of {} unsynced writes.",
                               names, is_one ? "its" : "their");
        case CrashStyle::garbling:
            return fmt::format("{} crashed, and a sector that was being written may hold garbage.",
                               names);
        case CrashStyle::tearing:
            return fmt::format("{} crashed, and {} unsynced writes may be lost or torn.", names,
                               is_one ? "its" : "their");
    }
    return fmt::format("{} crashed.", names);
}

std::string restart_sentence(NodeSet nodes, const Record& recovered) {
    const std::string vote = recovered.peer == nobody
                                 ? "no vote"
                                 : fmt::format("a vote for {}", name_of(recovered.peer));
    const std::string log = recovered.a == 0 ? "an empty log"
                                             : fmt::format("a log of {} {}", recovered.a,
                                                           recovered.a == 1 ? "entry" : "entries");
    return fmt::format("{} restarted in term {} with {} and {}.", list_of(nodes), recovered.term,
                       vote, log);
}

namespace {

// A client's operation ends when the client receives the answer, which may be after a crash of the
// server. So these sentences are about the client.
std::string result_sentence(const EventClaim& claim) {
    const Record& record = claim.record;
    const std::string client = name_of(record.node);
    const std::string server =
        record.peer == nobody ? std::string("a server") : name_of(record.peer);
    const std::string request = shortened(claim.request);
    const auto answer = [&](std::string_view words) {
        return fmt::format("{} received {}'s answer to \"{}\": {}.", client, server, request,
                           words);
    };
    switch (static_cast<ResultWord>(record.label)) {
        case ResultWord::ok:
            return fmt::format("{} received {}'s acknowledgment of \"{}\".", client, server,
                               request);
        case ResultWord::value:
            return answer(fmt::format("\"{}\"", shortened(claim.text)));
        case ResultWord::none:
            return answer("there is no such key");
        case ResultWord::failed:
            return answer("the value did not match");
        case ResultWord::failed_seeing_none:
            return answer("nothing to match, because there is no such key");
        case ResultWord::failed_seeing_value:
            return answer(
                fmt::format("the value did not match, it was \"{}\"", shortened(claim.text)));
        case ResultWord::refused:
            return fmt::format("{}'s \"{}\" was refused.", client, request);
        case ResultWord::timeout:
            return fmt::format("{}'s \"{}\" timed out, so {} never learned its outcome.", client,
                               request, client);
    }
    return fmt::format("{}'s \"{}\" ended.", client, request);
}

std::string applied_sentence(const EventClaim& claim) {
    const Record& record = claim.record;
    const std::string node = name_of(record.node);
    const std::string entry = name({raft::Term{record.term}, raft::Index{record.a}});
    if (claim.request.empty())
        return fmt::format("{} applied {}, which holds no command.", node, entry);
    const std::string request = shortened(claim.request);
    switch (static_cast<Effect>(record.label)) {
        case Effect::duplicate:
            return fmt::format(
                "{} skipped {}, \"{}\", as a retry of an operation that it had already executed.",
                node, entry, request);
        case Effect::outdated:
            return fmt::format("{} skipped {}, \"{}\", as an old retry.", node, entry, request);
        case Effect::opened:
            return fmt::format("{} opened a session with {}, for \"{}\".", node, entry, request);
        case Effect::expired:
            return fmt::format("{} skipped {}, \"{}\", because its session had expired.", node,
                               entry, request);
        case Effect::nothing:
        case Effect::executed:
            break;
    }
    return fmt::format("{} applied {}, \"{}\".", node, entry, request);
}

// Returns "" unless the event is about members, transfers, or leases.
std::string administration_sentence(const EventClaim& claim) {
    const Record& record = claim.record;
    const auto kind = static_cast<TraceKind>(record.kind);
    const std::string node = name_of(record.node);
    const std::string source =
        record.a == 0 ? "the first one" : name({raft::Term{record.term}, raft::Index{record.a}});
    if (kind == TraceKind::configured)
        return fmt::format("{} began to use the configuration \"{}\", {}.", node, claim.text,
                           source);
    if (kind == TraceKind::members && record.a == 0)
        return fmt::format("The first configuration was \"{}\".", claim.text);
    if (kind == TraceKind::members)
        return fmt::format("The committed configuration was now \"{}\", {}.", claim.text, source);
    if (kind == TraceKind::transferring && record.peer == nobody)
        return node + " gave up its leadership transfer.";
    if (kind == TraceKind::transferring)
        return fmt::format("{} began to transfer its leadership to {}.", node,
                           name_of(record.peer));
    if (kind != TraceKind::leased) return {};
    if (record.b == 0) return node + " gave up its lease.";
    const Time end{static_cast<std::int64_t>(record.b)};
    if (end == Time::never())
        return fmt::format("{}'s lease in term {} now had no end.", node, record.term);
    return fmt::format("{}'s lease in term {} now lasted until {}{}.", node, record.term,
                       to_text(end),
                       end > record.time ? ", for another " + span_text(end - record.time) : "");
}

std::string program_event_sentence(const EventClaim& claim) {
    const Record& record = claim.record;
    const std::string node = name_of(record.node);
    const std::string peer = record.peer == record.node ? "itself" : name_of(record.peer);
    const std::string request = shortened(claim.request);
    const std::string entry = name({raft::Term{record.term}, raft::Index{record.a}});
    const auto is = [&](TraceKind kind) { return record.kind == static_cast<Kind>(kind); };
    if (std::string text = administration_sentence(claim); !text.empty()) return text;
    if (is(TraceKind::recovered)) return restart_sentence(NodeSet::of(record.node), record);
    if (is(TraceKind::result)) return result_sentence(claim);
    if (is(TraceKind::applied)) return applied_sentence(claim);
    if (is(TraceKind::role_changed))
        return fmt::format("{} became a {} in term {}.", node,
                           spaced(raft::name_of(static_cast<raft::Role>(record.label))),
                           record.term);
    if (is(TraceKind::voted) && record.peer == nobody)
        return fmt::format("{} forgot its vote, although it stayed in term {}.", node, record.term);
    if (is(TraceKind::voted))
        return fmt::format("{} voted for {} in term {}.", node, peer, record.term);
    if (is(TraceKind::vote_sent))
        return fmt::format("{} sent {} its vote for term {}.", node, peer, record.term);
    if (is(TraceKind::invoke)) return fmt::format("{} called \"{}\".", node, request);
    if (is(TraceKind::proposed))
        return fmt::format("{}, as leader, appended \"{}\" to its log as {}.", node, request,
                           entry);
    if (is(TraceKind::truncated))
        return fmt::format("{} truncated its log from entry {} on.", node, record.a);
    if (is(TraceKind::snapshot_taken))
        return fmt::format("{} took a snapshot up to {}.", node, entry);
    if (is(TraceKind::snapshot_loaded))
        return fmt::format("{} loaded a snapshot up to {} from {}.", node, entry,
                           record.peer == nobody ? "its disk" : peer);
    if (is(TraceKind::committed))
        return fmt::format("{} advanced its commit index to {}.", node, record.a);
    if (is(TraceKind::read_served))
        return fmt::format(
            "{} served \"{}\" from its own store, which had applied the log up to entry {}.", node,
            request, record.a);
    if (is(TraceKind::converged)) return "All running servers had the same log and state.";
    if (is(TraceKind::match_advanced))
        return fmt::format("{} noted that {} has its log up to entry {}.", node, peer, record.a);
    if (is(TraceKind::requested))
        return fmt::format("The administrator asked for \"{}\".", claim.text);
    if (step_kind(record) == StepKind::closing)
        return "After the last step, Whitewater ended all faults, and let each client write and "
               "read.";
    if (is(TraceKind::step)) return fmt::format("Scenario step: {}.", shortened(claim.text));
    return fmt::format("Event {} happened on {}.", record.seq, node);
}

// Returns what a fault means if it has no event that shows it.
const char* meaning_of(const FaultRow& fault) {
    constexpr std::pair<std::string_view, const char*> meanings[] = {
        {"crash_at", "The crash had to wait for that action"},
        {"wipe", "The disk lost everything"},
        {"backup", "The disk was copied"},
        {"restore", "The disk lost everything since its backup"},
        {"damage", "Such messages now arrived with wrong bits"},
        {"disk_slow", "Each sync now took that much longer"},
        {"disk_full", "No file could grow any more"},
        {"meta_rots", "A bit flipped in one stored copy of the term and vote"},
        {"log_rots", "A bit flipped in a durable record of the log"},
        {"snapshot_rots", "A bit flipped in the stored snapshot"},
        {"clock_step", "The clock jumped"},
        {"clock_drift", "The clock now ran at another rate than the others"},
        {"clock_freezes", "The clock stopped, so no timer fired"},
    };
    for (const auto& [label, meaning] : meanings)
        if (label == fault.label) return meaning;
    if (fate_under(fault)) return "It met no message";
    return fault.verb == "disk" ? "The disk now reported errors" : "The fault began";
}

}  // namespace

std::string sentence_after(const ScenarioStepClaim& step, const EventClaim& claim) {
    const Record& record = claim.record;
    const bool is_said = step.text.starts_with(claim.text);
    if (record.kind == static_cast<Kind>(TraceKind::invoke))
        return fmt::format("{} began to send it to the servers.", name_of(record.node));
    if (record.kind == static_cast<Kind>(TraceKind::requested) && is_said)
        return "The administrator began to ask the leader for it.";
    if (record.kind != Kind::fault_on) return sentence(claim);
    return fmt::format("{}{}.", meaning_of(sim::row_of(record)),
                       is_said ? "" : " (" + claim.text + ")");
}

std::string sentence(const EventClaim& claim) {
    const Record& record = claim.record;
    if (record.kind == Kind::disk_lost)
        return fmt::format("Of the {} bytes of its {} that {} had not synced, {} survived.",
                           record.a, file_phrase(static_cast<raft::FileId>(record.label)),
                           name_of(record.node), record.b == 0 ? "none" : std::to_string(record.b));
    if (record.kind == Kind::crash) return crash_sentence(NodeSet::of(record.node), record);
    if (record.kind == Kind::pause) return fmt::format("{} paused.", name_of(record.node));
    if (record.kind == Kind::resume) return fmt::format("{} resumed.", name_of(record.node));
    // Not shortened: without its middle, a list of nodes would mean something else.
    if (record.kind == Kind::fault_on) return fmt::format("A fault began: {}.", claim.text);
    if (record.kind == Kind::fault_off) return fmt::format("A fault ended: {}.", claim.text);
    return program_event_sentence(claim);
}

}  // namespace whitewater::kv
