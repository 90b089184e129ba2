// Builds patterns, and matches events against them.
#include "scenarios/explain/statements/facts.hpp"

#include "scenarios/explain/statements/messages.hpp"

namespace whitewater::explain {

EventPattern EventPattern::in_term(std::uint64_t term) const {
    return where(&EventPattern::min_term, term).where(&EventPattern::max_term, term);
}

EventPattern EventPattern::index_at_least(std::uint64_t index) const {
    return where(&EventPattern::min_index, index);
}

EventPattern EventPattern::at_index(std::uint64_t index) const {
    return index_at_least(index).where(&EventPattern::max_index, index);
}

EventPattern EventPattern::of_entry(raft::EntryId entry) const {
    return in_term(entry.term.value).at_index(entry.index.value);
}

// Returns true if the event meets every condition of this pattern. Conditions on a message's
// contents are looked up in the details of its `send` event.
bool EventPattern::matches(const sim::Trace& trace, const sim::Record& event) const {
    if (event.kind != kind || (node != nobody && event.node != node)) return false;
    if (peer != nobody && event.peer != peer) return false;
    constexpr unsigned label_bits = 64;
    const bool has_label = event.label < label_bits && (labels >> event.label & 1U) != 0;
    // `labels` has one bit for each label that matches. Without any bit, all labels match.
    if (labels != 0 && !has_label) return false;
    if (operation != OperationId{} && event.op != operation) return false;
    if (event.a < min_index || event.a > max_index) return false;
    if (event.term < min_term || event.term > max_term) return false;
    const sim::Details details = trace.details_of(event.msg);
    // A fetch, with which a follower pulls entries, says neither yes nor no. But one that names an
    // entry of the leader's own term counts as a yes, because the leader has all of those.
    const bool has_answer =
        details.find(TraceDetail::outcome) || kv::last_term_of_fetch(event, details) == event.term;
    if (answer != Answer::any && (!has_answer || is_refusal(details) != (answer == Answer::no)))
        return false;
    return details.number(TraceDetail::commit) >= min_commit &&
           details.number(TraceDetail::prev_index) < previous_below;
}

EventPattern sends(NodeId server, raft::MessageKind kind) {
    return EventPattern{sim::Kind::send, server}.labeled(kind);
}

EventPattern gets(NodeId server, raft::MessageKind kind) {
    return EventPattern{sim::Kind::deliver, server}.labeled(kind);
}

EventPattern does(NodeId server, TraceKind kind) {
    return {static_cast<sim::Kind>(kind), server};
}

EventPattern becomes(NodeId server, raft::Role role) {
    return does(server, TraceKind::role_changed).labeled(role);
}

EventPattern wins(NodeId server, raft::Term term) {
    return becomes(server, raft::Role::leader).in_term(term.value);
}

}  // namespace whitewater::explain
