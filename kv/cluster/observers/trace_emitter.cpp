// How observations and operations are converted to events.
#include "kv/cluster/observers/trace_emitter.hpp"

#include <utility>

#include "kv/cluster/observers/trace_words.hpp"
#include "sim/base/text.hpp"

namespace whitewater::kv {

using raft::Observation;
using raft::ObservationKind;

namespace {

constexpr sim::Kind as_event(TraceKind kind) {
    return static_cast<sim::Kind>(kind);
}

void add_members(const raft::Configuration& configuration, sim::DetailList& details) {
    details.add(TraceDetail::voters, configuration.new_voters())
        .add(TraceDetail::old_voters, configuration.old_voters())
        .add(TraceDetail::learners, configuration.learners());
}

sim::Seq record_with(const raft::Configuration& configuration, sim::Record event,
                     sim::Timeline& timeline, sim::DetailList details = {}) {
    add_members(configuration, details);
    return timeline.record(std::move(event), details.view(),
                           timeline.recorder.is_tracing() ? describe(configuration) : "");
}

// TraceKind documents the meaning of the fields for each kind.
sim::Record event_of(const Observation& said) {
    const bool is_of_write =
        said.kind == ObservationKind::persisting || said.kind == ObservationKind::persisted;
    return {.kind = as_event(trace_kind(said.kind)),
            .label = said.detail,
            .node = said.node,
            .peer = said.peer,
            .term = is_about_entry(said.kind) ? said.entry.term.value : said.term.value,
            .a = said.entry.index.value,
            .b = is_of_write ? said.token.value : said.hash};
}

}  // namespace

sim::Seq TraceEmitter::emit(const Observation& said) {
    using enum ObservationKind;
    const bool has_more = said.kind == recovered || said.kind == role_changed ||
                          said.kind == configured || is_about_snapshot(said.kind);
    return has_more ? emit_with_more(said) : timeline_.record(event_of(said));
}

// A snapshot's members stay out of the fingerprint, so a run replays with an adapter that omits
// them.
[[gnu::noinline]] sim::Seq TraceEmitter::emit_with_more(const Observation& said) {
    sim::Record event = event_of(said);
    if (said.kind == ObservationKind::configured)
        return record_with(said.configuration, event, timeline_);
    if (said.kind == ObservationKind::recovered) event.b = said.entry.term.value;
    if (said.kind == ObservationKind::role_changed) event.label = std::to_underlying(said.role);
    const sim::Seq seq = timeline_.record(std::move(event));
    sim::DetailList details;
    if (is_about_snapshot(said.kind)) add_members(said.configuration, details);
    timeline_.recorder.annotate(details.view());
    return seq;
}

void TraceEmitter::emit_change(NodeId node, const ServerState& before, const ServerState& after) {
    sim::Recorder& recorder = timeline_.recorder;
    const auto fact = [&recorder, node](Field field, std::uint64_t was, std::uint64_t is) {
        recorder.fact(node, std::to_underlying(field), was, is);
    };
    fact(Field::up, before.is_up ? 1 : 0, after.is_up ? 1 : 0);
    fact(Field::role, static_cast<std::uint64_t>(before.role),
         static_cast<std::uint64_t>(after.role));
    fact(Field::term, before.term.value, after.term.value);
    fact(Field::vote, before.vote.value, after.vote.value);
    fact(Field::leader, before.leader.value, after.leader.value);
    fact(Field::last, before.last.value, after.last.value);
    fact(Field::durable, before.durable.value, after.durable.value);
    fact(Field::committed, before.committed.value, after.committed.value);
    fact(Field::applied, before.applied.value, after.applied.value);
    fact(Field::state, before.hash, after.hash);
    fact(Field::deadline, static_cast<std::uint64_t>(before.deadline.us),
         static_cast<std::uint64_t>(after.deadline.us));
}

sim::Seq TraceEmitter::emit_invoke(NodeId client, const Task& task) {
    sim::Record event{.kind = as_event(TraceKind::invoke), .node = client};
    event.op = task.op;
    event.peer = task.via;
    event.label = std::to_underlying(task.request.kind);
    words_.clear();
    append_words(task.request, words_);
    return timeline_.record(std::move(event), words_);
}

sim::Seq TraceEmitter::emit_result(NodeId client, const Task& task, const OperationResult& result) {
    sim::Record event{.kind = as_event(TraceKind::result), .node = client};
    event.op = task.op;
    event.peer = result.by;
    event.a = result.index;
    event.term = result.term;
    event.label = std::to_underlying(word_for(task.request.kind, result));
    if (result.response.outcome == Outcome::not_done)
        return timeline_.record(std::move(event), never_happened);
    const bool has_value = result.is_answered() && result.response.value.has_value();
    if (has_value && task.request.kind == OperationKind::call)  // its answer may be binary
        return timeline_.record(std::move(event), printable(*result.response.value));
    return timeline_.record(std::move(event), has_value ? std::string_view(*result.response.value)
                                                        : std::string_view());
}

sim::Seq TraceEmitter::emit_read(NodeId node, OperationId op, raft::Index applied) {
    return timeline_.record(
        {.kind = as_event(TraceKind::read_served), .node = node, .op = op, .a = applied.value});
}

sim::Seq TraceEmitter::emit_proposed(NodeId node, OperationId op, raft::EntryId entry) {
    sim::Record event{.kind = as_event(TraceKind::proposed), .node = node};
    event.op = op;
    event.term = entry.term.value;
    event.a = entry.index.value;
    return timeline_.record(std::move(event));
}

sim::Seq TraceEmitter::emit_step(std::string_view text, int line, StepKind kind,
                                 sim::Details details) {
    sim::Record event{
        .time = timeline_.now, .cause = timeline_.cause, .kind = as_event(TraceKind::step)};
    event.label = std::to_underlying(kind);
    const sim::Seq seq = timeline_.recorder.record_from_line(std::move(event), text, line);
    timeline_.recorder.annotate(details);
    return seq;
}

sim::Seq TraceEmitter::emit_members(const raft::ConfigurationEntry& committed) {
    sim::Record event{.kind = as_event(TraceKind::members)};
    event.term = committed.id.term.value;
    event.a = committed.id.index.value;
    return record_with(committed.configuration, event, timeline_);
}

sim::Seq TraceEmitter::emit_quorum(const raft::Configuration& first, raft::QuorumSize size) {
    sim::DetailList details;
    details.add(TraceDetail::of_voters, size.voters)
        .add(TraceDetail::to_elect, size.to_elect)
        .add(TraceDetail::to_commit, size.to_commit);
    return record_with(first, {.kind = as_event(TraceKind::members)}, timeline_, details);
}

sim::Seq TraceEmitter::emit_request(std::string_view text, RequestKind kind,
                                    const raft::Configuration& who,
                                    std::optional<Duration> lasting) {
    sim::Record event{.kind = as_event(TraceKind::requested)};
    event.label = std::to_underlying(kind);
    sim::DetailList details;
    details.add(sim::DetailKey::nodes, who.voters()).add(TraceDetail::learners, who.learners());
    if (lasting) details.add(TraceDetail::lasting_us, lasting->us);
    return timeline_.record(std::move(event), details.view(), text);
}

sim::Seq TraceEmitter::emit_stall(NodeId node, Duration duration) {
    const auto lasting = static_cast<std::uint64_t>(duration.us);
    return timeline_.record({.kind = as_event(TraceKind::stalled), .node = node, .a = lasting});
}

sim::Seq TraceEmitter::emit_observed(const raft::SequenceItem& item) {
    sim::Record event{.kind = as_event(TraceKind::observed), .node = item.node};
    event.a = item.position;
    event.b = item.hash;
    sim::DetailList details;
    if (item.subscriber != 0) details.add(TraceDetail::subscriber, item.subscriber);
    if (item.from != 0) details.add(TraceDetail::from_position, item.from);
    if (item.is_progress) details.add(TraceDetail::progress, true);
    return timeline_.record(std::move(event), details.view(), item.sequence + " " + item.shown);
}

void TraceEmitter::emit_traits(const raft::Configuration& first, const raft::Traits& traits) {
    sim::DetailList details;
    if (traits.resumes_term) details.add(TraceDetail::resumes_term, true);
    if (traits.has_paired_terms) details.add(TraceDetail::paired_terms, true);
    if (traits.has_own_state) details.add(TraceDetail::own_state, true);
    if (traits.hides_log) details.add(TraceDetail::hidden_log, true);
    if (!details.view().is_empty())
        record_with(first, {.kind = as_event(TraceKind::members)}, timeline_, details);
}

sim::Seq TraceEmitter::emit_converged() {
    return timeline_.record({.kind = as_event(TraceKind::converged)});
}

sim::Seq TraceEmitter::emit_violation(raft::Check check, std::uint64_t ordinal,
                                      std::string_view text) {
    sim::Record event{.kind = as_event(TraceKind::violation)};
    event.label = std::to_underlying(check);
    event.a = ordinal;
    return timeline_.record(std::move(event), {}, text);
}

}  // namespace whitewater::kv
