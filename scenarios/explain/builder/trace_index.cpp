// Builds the index in one pass, and follows the servers on demand.
#include "scenarios/explain/builder/trace_index.hpp"

#include <algorithm>
#include <utility>

#include "kv/cluster/observers/offline.hpp"
#include "scenarios/explain/statements/event_sentences.hpp"
#include "scenarios/explain/statements/messages.hpp"

namespace whitewater::explain {

TraceIndex::TraceIndex(const sim::Trace& trace) : trace_(trace) {
    for (const Record& each : trace.records) add(each);
    rewind();
}

void TraceIndex::add(const Record& each) {
    if (is(each.seq, TraceKind::recovered)) servers_.insert(each.node);
    if (is(each.seq, TraceKind::applied) && each.a == applied_.size() + 1)
        applied_.push_back(Term{each.term});
    if (step_kind(each) == StepKind::closing) liveness_phase_ = each.seq;
    add_to_downtimes(each);
    if (is_election(each.seq)) elections_.push_back(each.seq);
    if (is(each.seq, TraceKind::invoke)) {
        call_of_.emplace(each.op, calls_.size());
        const bool is_read = kv::OperationKind{each.label} == kv::OperationKind::get;
        calls_.push_back({each.op, each.node, is_read, each.seq, 0, {}, {}});
    }
    if (is(each.seq, TraceKind::applied) && each.label == static_cast<int>(kv::Effect::executed))
        executed_.emplace(entry_of(each), each.seq);
    if (is(each.seq, TraceKind::proposed)) operation_in_.emplace(entry_of(each), each.op);
    const auto known = call_of_.find(each.op);
    if (known == call_of_.end()) return;
    Call& call = calls_[known->second];
    if (is(each.seq, TraceKind::result)) {
        call.result = each.seq;
        // Only the server that answered has read what the client saw.
        const auto is_unseen = [&](sim::Seq read) {
            return event(read).node != each.peer || read > answer_behind(each, trace_);
        };
        if (each.peer != nobody) std::erase_if(call.reads, is_unseen);
    }
    if (is(each.seq, TraceKind::proposed)) call.proposals.push_back(each.seq);
    if (is(each.seq, TraceKind::read_served) && call.result == 0) call.reads.push_back(each.seq);
}

// A restarted server reports the length of its log (`recovered`), then its snapshot, if any, and
// each entry after that (`appended`).
void TraceIndex::add_to_downtimes(const Record& each) {
    if (each.kind == sim::Kind::crash) downtimes_.push_back({each.node, each.seq, 0, 0, {}});
    const bool is_restart = is(each.seq, TraceKind::recovered);
    const bool is_snapshot = is(each.seq, TraceKind::snapshot_loaded);
    if (!is_restart && !is_snapshot && !is(each.seq, TraceKind::appended)) return;
    const auto last = std::ranges::find_last(downtimes_, each.node, &Downtime::node).begin();
    if (last == downtimes_.end()) return;
    if (is_restart && last->recovered == 0) {
        last->recovered = last->end = each.seq;
    } else if (last->recovered != 0 && last->log.size() < event(last->recovered).a) {
        if (is_snapshot) {
            last->log = applied_;
            last->log.resize(static_cast<std::size_t>(each.a - 1));
        }
        last->log.push_back(Term{each.term});
        last->end = each.seq;
    }
}

std::span<const Record> TraceIndex::between(Seq after, Seq before) const {
    before = std::min(before, last() + 1);
    if (before <= after) return {};
    return {trace_.records.data() + after, static_cast<std::size_t>(before - after - 1)};
}

bool TraceIndex::has_entry(NodeId node, EntryId entry, Seq seq) {
    const std::uint64_t index = entry.index.value;
    if (index == 0) return false;
    for (const Downtime& down : downtimes_) {
        if (down.node != node || seq < down.crash) continue;
        if (down.recovered != 0 && seq <= down.end)
            return index <= down.log.size() && down.log[index - 1] == entry.term;
        // It never restarted, so only its synced entries are certain to have survived.
        if (down.recovered == 0 && entry.index > server(node, seq).durable) return false;
    }
    return server(node, seq).term_at(entry.index) == entry.term;
}

Seq TraceIndex::crash_before(Seq recovered) const {
    for (const Downtime& down : downtimes_)
        if (down.recovered == recovered) return down.crash;
    return 0;
}

Seq TraceIndex::next(const EventPattern& pattern, Seq after) const {
    for (Seq seq = after + 1; seq <= last(); ++seq)
        if (pattern.matches(trace_, event(seq))) return seq;
    return 0;
}

Seq TraceIndex::previous(const EventPattern& pattern, Seq until) const {
    while (until > 0 && !pattern.matches(trace_, event(until))) --until;
    return until;
}

Seq TraceIndex::last_of(NodeId node, Seq until) const {
    return previous(node, until, [](const Record&) { return true; });
}

Seq TraceIndex::halfway(Seq begin, Seq end) const {
    const Time middle = event(begin).time + (event(end).time - event(begin).time) / 2;
    while (begin < end && event(begin + 1).time < middle) ++begin;
    return begin;
}

// In both events of a fault, `a` is its number.
Seq TraceIndex::end_of_fault(Seq fault) const {
    return next(EventPattern{Kind::fault_off}.at_index(event(fault).a), fault);
}

bool TraceIndex::is_shown_by_other_events(Seq seq) const {
    const Seq fault = previous(EventPattern{Kind::fault_on}.at_index(event(seq).a), seq);
    return fault == 0 || sim::row_of(event(fault)).course == FaultRow::Course::repairs ||
           begins<Crash, Pause>(fault) || is(event(fault).cause, StepKind::elect);
}

Seq TraceIndex::step_behind(Seq seq) const {
    if (is(seq, TraceKind::step)) return 0;
    Seq cause = event(seq).cause;
    while (cause != 0 && event(cause).time == event(seq).time) {
        if (is(cause, TraceKind::step)) return cause;
        cause = event(cause).cause;
    }
    return 0;
}

CitedEvent TraceIndex::cite(Seq seq, const std::optional<EventPattern>& pattern) const {
    const Record& record = event(seq);
    // An `applied` event doesn't name its operation, but the entry's `proposed` event does.
    const OperationId op = is(seq, TraceKind::applied) ? operation_in(entry_of(record)) : record.op;
    const sim::Details contents = details(record.msg);
    return {record,
            std::string(text(seq)),
            request(op),
            {contents.begin(), contents.end()},
            std::string(text(record.msg)),
            pattern};
}

CitedState TraceIndex::state(NodeId node, Seq moment) {
    const ServerView& view = server(node, moment);
    return {node, moment, view.role, view.term, view.vote, view.last, view.durable, view.committed};
}

Statement TraceIndex::about(Seq seq, Statement::Topic topic,
                            const std::optional<EventPattern>& pattern) const {
    return Statement(seq, topic).cite(cite(seq, pattern));
}

Statement TraceIndex::happened(Seq seq) const {
    using enum TraceKind;
    Statement statement = about(seq, Statement::Topic::event);
    statement.say(sentence_about(statement.subject()));
    if (is(seq, proposed) || is(seq, applied) || is(seq, configured) || is(seq, TraceKind::members))
        statement.entries = {entry_of(event(seq))};
    // An explanation names a cleared vote only if the term stayed the same.
    if (is(seq, voted) && event(seq).peer == nobody) statement.as_mistake(statement.text);
    return statement;
}

const Call* TraceIndex::call(OperationId op) const {
    const auto found = call_of_.find(op);
    return found == call_of_.end() ? nullptr : &calls_[found->second];
}

std::string TraceIndex::request(OperationId op) const {
    const Call* known = call(op);
    return known == nullptr ? std::string()
                            : kv::shown_request(trace_, known->invoke, liveness_phase_);
}

OperationId TraceIndex::operation_in(EntryId entry) const {
    const auto found = operation_in_.find(entry);
    return found == operation_in_.end() ? OperationId{} : found->second;
}

Seq TraceIndex::executed(EntryId entry) const {
    const auto found = executed_.find(entry);
    return found == executed_.end() ? 0 : found->second;
}

void TraceIndex::rewind() {
    at_ = 0;
    views_ = {};
    decoder_ = std::make_unique<kv::ObservationDecoder>(trace_);
}

const ServerView& TraceIndex::server(NodeId node, Seq seq) {
    if (seq < at_) rewind();
    while (at_ < std::min(seq, last())) {
        const Record& record = event(++at_);
        if (const auto said = decoder_->observation(record)) views_.follow(*said);
        if (record.kind == sim::Kind::crash) views_[record.node].went_down();
    }
    return views_[node];
}

}  // namespace whitewater::explain
