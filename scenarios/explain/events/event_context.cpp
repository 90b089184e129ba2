// Follows the requests of clients, and the writes and logs of servers.
#include "scenarios/explain/events/event_context.hpp"

#include <algorithm>

#include "kv/store/store.hpp"
#include "scenarios/explain/events/vocabulary.hpp"

namespace whitewater::explain {

// Reads the trace's records in order, and remembers what the descriptions of later events refer to:
// writes, entries, the requests of clients, the faults of `elect` steps, and the start of the
// liveness phase.
void EventContext::follow(const sim::Trace& trace) {
    for (const sim::Record& record : trace.records) {
        if (is_node(record.node)) {
            follow_writes(record);
            follow_log(record);
        }
        if (step_kind(record) == StepKind::elect) last_elect_ = record.seq;
        if (step_kind(record) == StepKind::closing) liveness_phase_ = record.seq;
        // In the event of a fault, `a` is the fault's number.
        if (record.kind == sim::Kind::fault_on && last_elect_ != 0 && record.cause == last_elect_)
            elect_faults_.insert(record.a);
        // The rest concerns only events with a text. The texts are in the order of their events,
        // and the first one of an operation describes its request.
        if (texts_followed_ == trace.texts.size() || trace.texts[texts_followed_].seq > record.seq)
            continue;
        ++texts_followed_;
        if (record.op != OperationId{})
            requests_.try_emplace(record.op, Request{record.seq, record.node});
    }
}

// Matches each `persisted` event with the write that it completes. One sync may complete several
// writes, and its event has the token of the last one.
inline void EventContext::follow_writes(const sim::Record& record) {
    auto& writes = servers_[record.node.value].writes;
    if (record.kind == sim::Kind::boot) writes.clear();
    if (has_kind(record, TraceKind::persisting))
        writes.emplace_back(record.b, Subject{record.term, record.a, record.peer});
    if (!has_kind(record, TraceKind::persisted)) return;
    while (writes.size() > 1 && writes[1].first <= record.b) writes.pop_front();
    if (writes.empty() || writes.front().first != record.b) return;
    subjects_.emplace_back(record.seq, writes.front().second);
    writes.pop_front();
}

// Remembers which operation each entry holds, and where each term begins in a server's log. A
// truncation names only an index, so this supplies the term of the first entry that it removes.
inline void EventContext::follow_log(const sim::Record& record) {
    if (has_kind(record, TraceKind::proposed)) entries_[{record.a, record.term}] = record.op;
    // A client's first request is proposed as an entry that only opens its session. The trace tells
    // that when the entry is applied.
    if (has_kind(record, TraceKind::applied) && kv::Effect{record.label} == kv::Effect::opened)
        entries_.erase({record.a, record.term});

    // n7 has entries up to 91, loads a snapshot up to 89, and keeps 90 and 91. The trace lists
    // those as appended, perhaps only once a later write has compacted the log.
    Server& server = servers_[record.node.value];
    if (has_kind(record, TraceKind::snapshot_loaded))
        server.kept_up_to = record.peer == nobody ? 0 : server.last_index;
    const bool is_append = has_kind(record, TraceKind::appended);
    if (is_append && record.a <= server.kept_up_to)
        subjects_.emplace_back(record.seq, Subject{record.term, record.a});
    if (is_append) server.last_index = record.a;
    if (is_append ? record.a >= server.kept_up_to : has_kind(record, TraceKind::truncated))
        server.kept_up_to = 0;
    if (!is_append && !has_kind(record, TraceKind::truncated)) return;
    std::vector<Subject>& terms = server.terms;
    // `a` is the index of the appended entry, or of the first removed one. The terms that began
    // after that index have left the log.
    while (!terms.empty() && terms.back().index > record.a) terms.pop_back();
    const std::uint64_t term = terms.empty() ? 0 : terms.back().term;
    if (!is_append) subjects_.emplace_back(record.seq, Subject{term, record.a});
    if (is_append && record.term != term) terms.push_back({record.term, record.a});
}

const EventContext::Request* EventContext::request_of(OperationId operation) const {
    const auto found = requests_.find(operation);
    return found == requests_.end() ? nullptr : &found->second;
}

const EventContext::Subject* EventContext::subject_of(sim::Seq seq) const {
    const auto found = std::ranges::partition_point(
        subjects_, [seq](const auto& subject) { return subject.first < seq; });
    return found == subjects_.end() || found->first != seq ? nullptr : &found->second;
}

OperationId EventContext::operation_in(std::uint64_t index, std::uint64_t term) const {
    const auto found = entries_.find({index, term});
    return found == entries_.end() ? OperationId{} : found->second;
}

bool EventContext::is_help_of_elect(const sim::Record& record) const {
    const bool is_fault = record.kind == sim::Kind::fault_on || record.kind == sim::Kind::fault_off;
    return is_fault && elect_faults_.contains(record.a);
}

bool has_ambiguous_entries(const sim::Trace& trace) {
    return std::ranges::any_of(trace.findings, [](const sim::TraceFinding& finding) {
        return finding_kind(finding).is(Variant::different_contents);
    });
}

}  // namespace whitewater::explain
