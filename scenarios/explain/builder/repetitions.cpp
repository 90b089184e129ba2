// Tells how an operation was executed more than once, because a retry was not recognized.
#include <fmt/format.h>

#include <algorithm>

#include "scenarios/explain/builder/builder.hpp"

namespace whitewater::explain {

namespace {

// Returns the last execution of a write among `calls` between two others, in time and in the log.
Seq write_between(const TraceIndex& trace, const std::vector<const Call*>& calls,
                  const Record& first, const Record& again) {
    Seq last = 0;
    for (const Call* call : calls) {
        if (call->is_read) continue;
        for (const Seq seq : executions_of(trace, *call))
            if (const std::uint64_t index = trace.event(seq).a;
                first.a < index && index < again.a && first.seq < seq && seq < again.seq)
                last = std::max(last, seq);
    }
    return last;
}

// Blames the operation's last execution before the event `before`, unless it was the first one.
// Also names the last write among `others` that took effect between the two.
std::optional<Statement> repeated_execution(const TraceIndex& trace, const Call& call, Seq before,
                                            const std::vector<const Call*>& others) {
    std::vector<Seq> executions = executions_of(trace, call);
    std::erase_if(executions, [&](Seq seq) { return seq >= before; });
    if (executions.size() < 2) return std::nullopt;
    const Record& again = trace.event(executions.back());
    const Record& first = trace.event(executions[executions.size() - 2]);
    if (first.a >= again.a) return std::nullopt;

    Statement repeated(again.seq, Topic::consequence);
    repeated.remarks = {{again.node, "applied it twice"}};
    // Cites an execution, and returns its operation in words.
    const auto execution = [&](const Record& event) {
        const EntryId entry = entry_of(event);
        const Call& executed = *trace.call(trace.operation_in(entry));
        repeated.entries.push_back(entry);
        repeated.cite(trace.cite(event.seq, executes(entry)))
            .cite(some(does(nobody, TraceKind::proposed).of_entry(entry).of_operation(executed.op),
                       0, event.seq));
        return kv::operation_text(executed.client, trace.request(executed.op));
    };
    const std::string operation = execution(again);
    execution(first);
    repeated.say(fmt::format(
        "{} took effect again when {} executed it as {}. It had already taken effect as {}",
        operation, name_of(again.node), kv::name(entry_of(again)), kv::name(entry_of(first))));
    if (const Record& write = trace.event(write_between(trace, others, first, again));
        write.seq != 0)
        repeated.say(
            fmt::format(", followed by {} as {}", execution(write), kv::name(entry_of(write))));
    return repeated.say(".").as_mistake_from(
        "{0.node} executed {0.request} again as {0.entry}, although it had taken effect as "
        "{2.entry}.");
}

}  // namespace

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
    if (const auto repeated = repeated_execution(trace_, *call, again + 1, {}))
        steps_.add(essential, {*repeated});
}

// Adds why the client sent the request of the second proposal although a leader had already
// appended the first one.
void ExplanationBuilder::add_retry(const Call& call, Seq first, Seq again) {
    // Returns the sending of the request that led to a proposal, or else the empty event.
    const auto request_behind = [&](Seq proposed) -> const Record& {
        const Record& cause = trace_.event(trace_.event(proposed).cause);
        return trace_.event(cause.kind == Kind::deliver ? cause.msg : 0);
    };
    const Record& asked = request_behind(first);
    const Record& retried = request_behind(again);
    if (asked.seq == 0 || asked.seq >= retried.seq) return;
    const auto answers = EventPattern{Kind::deliver, call.client, asked.peer}.of_operation(call.op);
    if (trace_.previous(answers, retried.seq) > asked.seq) return;
    const EventPattern asks = EventPattern{Kind::send, call.client}.of_operation(call.op);
    Statement retry = trace_.about(retried.seq, Topic::detail, asks);
    retry.cite(trace_.cite(asked.seq, asks))
        .cite(none(answers, asked.seq, retried.seq))
        .say(fmt::format("{} sent {} again, to {}, because {} had not answered for {}.",
                         name_of(call.client), kv::quoted_request(trace_.request(call.op)),
                         retried.peer == asked.peer ? "the same server" : name_of(retried.peer),
                         name_of(asked.peer), span_text(retried.time - asked.time)));
    const auto losses = EventPattern{Kind::drop, asked.peer, call.client}.of_operation(call.op);
    const Seq lost = trace_.next(losses, asked.seq);
    if (lost != 0 && lost < retried.seq)
        retry.add(" {0.node}'s answer had been lost.",
                  {trace_.cite(lost, EventPattern{Kind::drop})});
    steps_.add(essential, {retry});
}

// Adds the event with which the same server had applied another entry of the same operation.
void ExplanationBuilder::add_first_execution(Seq applied) {
    const Record& again = trace_.event(applied);
    const Call* call = trace_.call(trace_.operation_in(entry_of(again)));
    if (call == nullptr) return;
    for (const Seq proposed : call->proposals) {
        const EntryId entry = entry_of(trace_.event(proposed));
        const Seq before = trace_.next(does(again.node, TraceKind::applied).of_entry(entry), 0);
        if (before != 0 && before < applied) return add_event(detail, before);
    }
}

// Returns the contradicting operations, and the writes whose values they read or may have read.
std::vector<const Call*> ExplanationBuilder::related_calls(
    const linearizability::Violation& violation) const {
    std::vector<const Call*> calls;
    const auto note = [&](const Call* call) {
        const bool is_new = !std::ranges::contains(calls, call);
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
        const auto repeated = repeated_execution(trace_, *call, answered, calls);
        if (!repeated) continue;
        steps_.add(essential, {*repeated});
        // Its entries begin with the later one.
        add_retry(*call, proposed_at(repeated->entries[1]), proposed_at(repeated->entries[0]));
    }
}

}  // namespace whitewater::explain
