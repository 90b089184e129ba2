// Operations that were executed more than once, because a retry was not recognized.
#include <algorithm>

#include "scenarios/explain/builder/builder.hpp"
#include "scenarios/explain/builder/parts.hpp"
#include "kv/cluster/observers/trace_words.hpp"

namespace whitewater::kv {

// Adds each entry of the operation that was executed, when a leader appended it, and why the client
// had sent its request again.
void ExplanationBuilder::add_all_executions(Seq again) {
    const Call* call = trace_.call(trace_.operation_in(entry_of(trace_.event(again))));
    if (call == nullptr) return;
    Seq before = 0;
    for (const Seq proposed : call->proposals) {
        const Seq executed = trace_.executed(entry_of(trace_.event(proposed)));
        if (executed == 0 || executed > again) continue;
        add_event(detail, proposed);
        add_event(essential, executed);
        if (before != 0) add_retry(*call, before, proposed);
        before = proposed;
    }
    // Otherwise, the wrong answer is explained by this, too.
    if (detected_.contradiction() != nullptr) return;
    if (const auto claim = repeated_execution(*call, again + 1)) steps_.add(essential, {*claim});
}

// Returns the event with which the client sent the request that the leader appended; 0 if the cause
// of the proposal is something else.
Seq ExplanationBuilder::request_of(Seq proposed) const {
    const Seq cause = trace_.event(proposed).cause;
    if (cause == 0 || trace_.event(cause).kind != Kind::deliver) return 0;
    return trace_.event(cause).msg;
}

// Adds why the client sent the request of the second proposal although a leader had already
// appended the first one.
void ExplanationBuilder::add_retry(const Call& call, Seq first, Seq again) {
    RetryClaim claim;
    claim.first = request_of(first);
    claim.seq = request_of(again);
    if (claim.first == 0 || claim.first >= claim.seq) return;
    claim.client = call.client;
    claim.server = trace_.event(claim.first).peer;
    claim.next = trace_.event(claim.seq).peer;
    claim.request = trace_.request(call.op);
    claim.waited = trace_.event(claim.seq).time - trace_.event(claim.first).time;
    for (Seq seq = claim.first; seq < claim.seq; ++seq) {
        const Record& each = trace_.event(seq);
        if (each.op != call.op) continue;
        const bool is_answered =
            each.kind == Kind::deliver && each.node == call.client && each.peer == claim.server;
        if (is_answered) return;
        const bool is_lost =
            each.kind == Kind::drop && each.node == claim.server && each.peer == call.client;
        if (is_lost && claim.lost == 0) claim.lost = seq;
    }
    steps_.add(essential, {claim});
}

// Adds the event with which the same server had applied another entry of the same operation.
void ExplanationBuilder::add_first_execution(Seq applied) {
    const Record& again = trace_.event(applied);
    const Call* call = trace_.call(trace_.operation_in(entry_of(again)));
    if (call == nullptr) return;
    for (const Seq proposed : call->proposals) {
        const EntryId entry = entry_of(trace_.event(proposed));
        const Seq before = trace_.next(again.node, 0, [&](const Record& each) {
            return each.kind == again.kind && entry_of(each) == entry;
        });
        if (before != 0 && before < applied) return add_event(detail, before);
    }
}

// Returns the contradicting operations, and the writes whose values they read or may have read.
std::vector<const Call*> ExplanationBuilder::related_calls(
    const linearizability::Violation& violation) const {
    std::vector<const Call*> calls;
    const auto note = [&](const Call* call) {
        const bool is_new = std::find(calls.begin(), calls.end(), call) == calls.end();
        if (call != nullptr && is_new) calls.push_back(call);
    };
    for (const OperationId op : violation.core) note(trace_.call(op));
    for (const linearizability::Edge& edge : violation.edges) {
        note(trace_.call(edge.from));
        note(trace_.call(edge.to));
    }
    for (const OperationId op : violation.origins) note(trace_.call(op));
    return calls;
}

// Adds the related operations that were executed again before the wrong answer.
void ExplanationBuilder::add_repeated_executions(const linearizability::Violation& violation) {
    const std::vector<const Call*> calls = related_calls(violation);
    const Seq answered = trace_.call(violation.core.front())->result;
    for (const Call* call : calls) {
        std::optional<RepeatedExecutionClaim> claim = repeated_execution(*call, answered);
        if (!claim) continue;
        set_write_between(*claim, calls);
        steps_.add(essential, {*claim});
        add_retry(*call, proposed_at(claim->first_entry), proposed_at(claim->entry));
    }
}

// Returns the operation's last execution before the event, unless it was the first one.
std::optional<RepeatedExecutionClaim> ExplanationBuilder::repeated_execution(const Call& call,
                                                                             Seq before) const {
    std::vector<std::pair<Seq, EntryId>> executions;
    for (const Seq proposed : call.proposals) {
        const EntryId entry = entry_of(trace_.event(proposed));
        const Seq executed = trace_.executed(entry);
        if (executed != 0 && executed < before) executions.emplace_back(executed, entry);
    }
    std::sort(executions.begin(), executions.end());
    if (executions.size() < 2) return std::nullopt;
    const auto& [seq, entry] = executions.back();
    const auto& [first, first_entry] = executions[executions.size() - 2];
    if (first_entry.index >= entry.index || first == seq) return std::nullopt;
    RepeatedExecutionClaim claim;
    claim.seq = seq;
    claim.first = first;
    claim.server = trace_.event(seq).node;
    claim.client = call.client;
    claim.request = trace_.request(call.op);
    claim.entry = entry;
    claim.first_entry = first_entry;
    return claim;
}

// Sets the last write of `calls` that took effect between the two executions.
void ExplanationBuilder::set_write_between(RepeatedExecutionClaim& claim,
                                           const std::vector<const Call*>& calls) const {
    for (const Call* call : calls) {
        const auto kind = static_cast<OperationKind>(trace_.event(call->invoke).label);
        if (kind == OperationKind::get) continue;
        for (const Seq proposed : call->proposals) {
            const EntryId entry = entry_of(trace_.event(proposed));
            const Seq executed = trace_.executed(entry);
            const bool is_between = claim.first_entry.index < entry.index &&
                                    entry.index < claim.entry.index && claim.first < executed &&
                                    executed < claim.seq && claim.between < executed;
            if (!is_between) continue;
            claim.between = executed;
            claim.between_client = call->client;
            claim.between_request = trace_.request(call->op);
            claim.between_entry = entry;
        }
    }
}

}  // namespace whitewater::kv
