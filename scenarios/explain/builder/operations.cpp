// Explains wrong answers, and the fates of the operations behind them.
#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "scenarios/explain/builder/builder.hpp"

namespace whitewater::explain {

using linearizability::Edge;

namespace {

constexpr std::size_t max_operations = 5;
constexpr std::size_t max_orderings = 3;

// Tells that one operation had returned before another was called.
Statement precedes(const TraceIndex& trace, const Call& earlier, const Call& later) {
    const std::string request = trace.request(earlier.op);
    const std::string first = earlier.client == later.client && !kv::is_final_label(request)
                                  ? "its " + kv::quoted_request(request)
                                  : kv::operation_text(earlier.client, request);
    const EventPattern returns = does(earlier.client, TraceKind::result).of_operation(earlier.op);
    const Duration between = trace.event(later.invoke).time - trace.event(earlier.result).time;
    return Statement(later.invoke)
        .add("{0.node} called {0.request} ",
             {cite_call(trace, later), trace.cite(earlier.result), some(returns, 0, later.invoke)})
        .say(between == Duration{}
                 ? fmt::format("at the instant when {} returned, but after it.", first)
                 : fmt::format("{} after {} had returned.", span_text(between), first));
}

// A retried operation may have several entries. The one that was executed first counts or, if there
// is none, the first one that a leader appended. Returns its proposal; 0 if there is none.
Seq decisive_proposal(const TraceIndex& trace, const Call& call) {
    const auto rank = [&](Seq proposed) {
        const Seq executed = trace.executed(entry_of(trace.event(proposed)));
        return executed == 0 ? trace.last() + 1 : executed;
    };
    const auto best = std::ranges::min_element(call.proposals, {}, rank);
    return best == call.proposals.end() ? 0 : *best;
}

}  // namespace

CitedEvent cite_call(const TraceIndex& trace, const Call& call) {
    return trace.cite(call.invoke, does(call.client, TraceKind::invoke).of_operation(call.op));
}

EventPattern executes(EntryId entry) {
    return does(nobody, TraceKind::applied).labeled(kv::Effect::executed).of_entry(entry);
}

std::vector<Seq> executions_of(const TraceIndex& trace, const Call& call) {
    std::set<Seq> executions;
    for (const Seq proposed : call.proposals)
        executions.insert(trace.executed(entry_of(trace.event(proposed))));
    executions.erase(0);
    return {executions.begin(), executions.end()};
}

// Adds the contradicting operations, the servers that answered them, and the order that rules out a
// linearization.
void ExplanationBuilder::add_contradiction(const linearizability::Violation& violation) {
    std::vector<const Call*> calls;
    for (const OperationId op : violation.core)
        if (const Call* call = trace_.call(op); call != nullptr && call->result != 0)
            calls.push_back(call);
    if (calls.empty() || calls.size() < violation.core.size()) return;
    const Seq wrong = calls.front()->result;
    std::ranges::sort(calls, {}, &Call::invoke);
    std::set<Seq> answers;
    for (std::size_t i = 0; i < calls.size(); ++i) {
        if (i < max_operations || calls[i]->result == wrong) add_operation(*calls[i]);
        answers.insert(calls[i]->result);
    }
    add_missing_write();
    add_repeated_executions(violation);
    std::vector<Statement> statements{contradiction_at(trace_, wrong, violation)};
    for (const Seq answer : answers)
        statements.front().cite(trace_.cite(answer, does(nobody, TraceKind::result)));
    add_real_time_order(violation, statements);
    steps_.add(essential, std::move(statements));
}

// Adds which of the contradicting operations returned before others, or before related writes, were
// called.
void ExplanationBuilder::add_real_time_order(const linearizability::Violation& violation,
                                             std::vector<Statement>& statements) {
    const auto is_in_core = [&](OperationId op) {
        return std::ranges::contains(violation.core, op);
    };
    for (const Edge& edge : violation.edges) {
        const Call* from = trace_.call(edge.from);
        const Call* to = trace_.call(edge.to);
        if (from == nullptr || to == nullptr) continue;
        const bool is_order = edge.reason == Edge::Reason::returned_before &&
                              is_in_core(from->op) && is_in_core(to->op) &&
                              violation.core.size() > 1;
        if (is_order && statements.size() <= max_orderings)
            statements.push_back(precedes(trace_, *from, *to));
        if (edge.reason == Edge::Reason::was_read && !is_in_core(from->op))
            steps_.add(detail, {fate_of(*from)});
    }
    for (const Call* write : related_calls(violation)) {
        if (is_in_core(write->op)) continue;
        const Call* last = nullptr;  // returned before the write was called
        for (const OperationId op : violation.core) {
            const Call* answered = trace_.call(op);
            if (answered == nullptr || answered->result == 0) continue;
            if (answered->result > write->invoke) continue;
            if (last == nullptr || last->result < answered->result) last = answered;
        }
        if (last != nullptr) statements.push_back(precedes(trace_, *last, *write));
    }
}

// Adds the answer of an operation, the read that produced it, and the operation's fate.
// REQUIRES: it was answered.
void ExplanationBuilder::add_operation(const Call& call) {
    const bool has_no_entry = trace_.event(call.result).term == 0;
    if (has_no_entry && !call.reads.empty()) add_read(call.reads.back());
    add_event(essential, call.result);
    if (has_no_entry && call.proposals.empty()) return;
    const Statement fate = fate_of(call);
    // Nobody needs to read that an acknowledged operation had taken effect.
    const bool is_surprising = executions_of(trace_, call).empty() || fate.seq > call.result ||
                               !is_success(trace_.event(call.result));
    steps_.add(is_surprising ? detail : context, {fate});
}

// The fates of operations: whether they took effect, and why not.

// Adds writes whose clients never learned the outcome. If nothing failed, they are all there is to
// explain, so more of them are added.
void ExplanationBuilder::add_unknown_outcomes() {
    const bool failed = !steps_.is_empty();
    const std::size_t max_writes = failed ? 2 : 5;
    std::size_t added = 0;
    for (const Call& call : trace_.calls()) {
        if (added >= max_writes) break;
        const ResultWord word =
            call.result == 0 ? ResultWord::timeout : ResultWord{trace_.event(call.result).label};
        const bool is_known = word != ResultWord::timeout && word != ResultWord::refused;
        if (is_known || call.is_read) continue;
        // As expected, a refused request had no effect.
        if (word == ResultWord::refused && call.proposals.empty()) continue;
        if (failed && !is_related(call)) continue;
        const Statement fate = fate_of(call);
        add_event(detail, call.result);
        steps_.add(detail, {fate});
        add_expiry(call);
        ++added;
        if (!failed && !call.proposals.empty() && executions_of(trace_, call).empty())
            add_stranded_write(call.proposals.front(), fate.seq);
    }
}

// Adds the event with which a leader skipped the operation because its session had expired.
void ExplanationBuilder::add_expiry(const Call& call) {
    for (const Seq proposed : call.proposals) {
        const Record& proposal = trace_.event(proposed);
        const auto skips = does(proposal.node, TraceKind::applied).labeled(kv::Effect::expired);
        const Seq skipped = trace_.next(skips.of_entry(entry_of(proposal)), proposed);
        if (skipped != 0) return add_event(detail, skipped);
    }
}

// Explains why no server executed an entry: a partition, the next leader, and when the old leader
// stepped down.
void ExplanationBuilder::add_stranded_write(Seq proposal, Seq end) {
    add_event(detail, proposal);
    add_active_partition(proposal);
    const Record& proposed = trace_.event(proposal);
    const EventPattern rivals =
        becomes(nobody, raft::Role::leader).term_at_least(proposed.term + 1);
    const Seq rival = trace_.next(rivals, proposal);
    if (rival != 0 && rival < end) add_election(rival, detail);
    add_event(detail, trace_.next(becomes(proposed.node, raft::Role::follower), proposal));
    add_lost_copies(entry_of(proposed), proposal);
}

// Returns true if the operation may have to do with the failure. If a client got a wrong answer, it
// must be about the same key.
bool ExplanationBuilder::is_related(const Call& call) const {
    const raft::Violation* violation = detected_.findings.verdict();
    if (violation != nullptr && call.invoke > violation->event) return false;
    // A server that has crashed or waits says more than an operation that timed out.
    const std::string verdict = trace_.finding() == nullptr ? "" : trace_.finding()->verdict;
    const bool is_stalled = verdict == "liveness" || verdict == "safety";
    // A client's write can't explain a violation between servers that no client noticed.
    if (detected_.contradiction() == nullptr)
        return violation == nullptr && verdict != "vacuous" && !is_stalled;
    const auto request = kv::parse_request(trace_.text(call.invoke));
    return request.has_value() && request->key == detected_.contradiction()->key;
}

// Tells whether the operation took effect, which may differ from the result that its client got.
Statement ExplanationBuilder::fate_of(const Call& call) {
    const Seq proposed = decisive_proposal(trace_, call);
    const EntryId entry = entry_of(trace_.event(proposed));
    const Seq executed = proposed == 0 ? 0 : trace_.executed(entry);
    const Seq lost = executed == 0 ? last_copy_lost_at(call) : 0;
    const Seq decided = std::max(executed, lost);
    Statement fate = trace_.about(decided == 0 ? trace_.last() : decided, Topic::fate);
    const EventPattern proposes = does(nobody, TraceKind::proposed).of_operation(call.op);
    if (proposed == 0)
        return fate.add(
            "When the run ended, {0.operation} had not taken effect, because no leader had "
            "appended it to its log.",
            {cite_call(trace_, call), none(proposes, 0, trace_.last())});

    const char* form =
        "When the run ended, {0.operation} had not taken effect. A leader had appended it as "
        "{1.entry}, but no server had executed it.";
    if (lost != 0)
        form =
            "The last copy of {0.operation}, which a leader had appended as {1.entry}, was gone. "
            "The operation never took effect.";
    if (executed != 0) form = "{0.operation} took effect when {2.node} executed it as {1.entry}.";
    fate.entries = {entry};
    fate.add(form, {cite_call(trace_, call), trace_.cite(proposed, proposes),
                    executed == 0 ? fate.subject() : trace_.cite(executed, executes(entry))});
    for (const Seq proposal : call.proposals) {
        const EntryId copy = entry_of(trace_.event(proposal));
        fate.cite(none(executes(copy), 0, executed == 0 ? trace_.last() : executed - 1));
        for (const NodeId server : lost == 0 ? NodeSet{} : trace_.servers())
            fate.cite(EntryCopy{server, copy, trace_.last(), Presence::absent});
    }
    return fate;
}

// Returns the event that removed the operation's last entry from the last log; 0 if a log still
// contains one, or if none ever did.
Seq ExplanationBuilder::last_copy_lost_at(const Call& call) {
    const auto is_held = [&](NodeId server, Seq seq) {
        return std::ranges::any_of(call.proposals, [&](Seq proposed) {
            return trace_.has_entry(server, entry_of(trace_.event(proposed)), seq);
        });
    };
    if (call.proposals.empty()) return 0;
    const auto may_lose = of_kind(Kind::crash, TraceKind::recovered, TraceKind::snapshot_loaded,
                                  TraceKind::truncated, TraceKind::appended);
    Seq lost = 0;
    for (Seq seq = call.proposals.front(); seq <= trace_.last(); ++seq) {
        const Record& each = trace_.event(seq);
        if (may_lose(each) && is_held(each.node, seq - 1) && !is_held(each.node, seq)) lost = seq;
    }
    for (const NodeId server : trace_.servers())
        if (is_held(server, trace_.last())) return 0;
    return lost;
}

}  // namespace whitewater::explain
