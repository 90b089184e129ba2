// Explains wrong answers, and the fates and retries of the operations behind them.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "kv/cluster/observers/phrases.hpp"
#include "kv/cluster/observers/trace_words.hpp"
#include "scenarios/explain/builder/builder.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::kv {

using linearizability::Edge;

namespace {

constexpr std::size_t max_operations = 5;
constexpr std::size_t max_orderings = 3;

CitedEvent cite_call(const TraceIndex& trace, const Call& call) {
    return trace.cite(call.invoke, does(call.client, TraceKind::invoke).of_operation(call.op));
}

EventPattern executes(EntryId entry) {
    return does(nobody, TraceKind::applied).labeled(Effect::executed).of_entry(entry);
}

// Tells that one operation had returned before another was called.
Statement precedes(const TraceIndex& trace, const Call& earlier, const Call& later) {
    const std::string request = trace.request(earlier.op);
    const std::string first = earlier.client == later.client && !is_final_label(request)
                                  ? "its " + quoted_request(request)
                                  : operation_text(earlier.client, request);
    const EventPattern returns = does(earlier.client, TraceKind::result).of_operation(earlier.op);
    const Duration between = trace.event(later.invoke).time - trace.event(earlier.result).time;
    return Statement(later.invoke)
        .add("{0.node} called {0.request} ",
             {cite_call(trace, later), trace.cite(earlier.result), some(returns, 0, later.invoke)})
        .say(between == Duration{}
                 ? fmt::format("at the instant when {} returned, but after it.", first)
                 : fmt::format("{} after {} had returned.", span_text(between), first));
}

// Returns true if the read was served on the arrival of a follower's reply that is older than it.
bool follows_older_reply(const TraceIndex& trace, const Record& served) {
    const Record& reply = trace.event(served.cause);
    return reply.kind == Kind::deliver && reply.time == served.time &&
           MessageKind{reply.label} == MessageKind::append_entries_reply &&
           reply.msg < trace.call(served.op)->invoke;
}

// Blames a leader if the servers that it heard from between a read's call and its answer are no
// majority, even with itself. Then nobody has confirmed that it still led.
std::optional<Statement> unconfirmed_read(const TraceIndex& trace, const Record& served) {
    const Call& call = *trace.call(served.op);
    NodeSet heard;
    for (Seq seq = call.invoke; seq < served.seq; ++seq)
        if (const Record& event = trace.event(seq);
            event.kind == Kind::deliver && event.node == served.node)
            heard.insert(event.peer);
    heard = heard & trace.servers();
    const raft::Configuration members = trace.members(served.seq);
    if (members.is_met_by(heard | NodeSet::of(served.node))) return std::nullopt;

    Statement alone =
        trace.about(served.seq, Topic::detail, does(served.node, TraceKind::read_served));
    alone.cite(cite_call(trace, call));
    for (const NodeId server : trace.servers() - heard)
        alone.cite(none({Kind::deliver, served.node, server}, call.invoke, served.seq));
    const std::string whom =
        heard.is_empty() ? "from no other server" : "only from " + list_of(heard);
    const NodeSet learners = heard & members.learners();
    alone.remarks = {{served.node, "outdated leader"}};
    alone.gist = fmt::format(
        "{} answered a read although no majority had confirmed that it still led: since the "
        "client's call, it had heard {}{}.",
        name_of(served.node), whom, learners.is_empty() ? "" : ", and a learner has no vote");
    alone.say(
        fmt::format("Between the client's call and this answer, {} heard {}, so no majority "
                    "confirmed that it was still leader.",
                    name_of(served.node), whom));
    if (learners.is_empty()) return alone;
    return alone.say(fmt::format(" Replies from {} don't count, because a learner has no vote.",
                                 list_of(learners)));
}

// A retried operation may have several entries. The one that was executed first counts or, if there
// is none, the first one that a leader appended. Returns its proposal; 0 if there is none.
Seq decisive_proposal(const TraceIndex& trace, const Call& call) {
    const auto rank = [&](Seq proposed) {
        const Seq executed = trace.executed(entry_of(trace.event(proposed)));
        return executed == 0 ? trace.last() + 1 : executed;
    };
    const auto best = std::min_element(call.proposals.begin(), call.proposals.end(),
                                       [&](Seq one, Seq other) { return rank(one) < rank(other); });
    return best == call.proposals.end() ? 0 : *best;
}

// Returns the events with which the first server executed each entry of the operation, in order.
std::vector<Seq> executions_of(const TraceIndex& trace, const Call& call) {
    std::set<Seq> executions;
    for (const Seq proposed : call.proposals)
        executions.insert(trace.executed(entry_of(trace.event(proposed))));
    executions.erase(0);
    return {executions.begin(), executions.end()};
}

// Returns the last execution of a write among `calls` between two others, in time and in the log.
Seq write_between(const TraceIndex& trace, const std::vector<const Call*>& calls,
                  const Record& first, const Record& again) {
    Seq last = 0;
    for (const Call* call : calls) {
        if (OperationKind{trace.event(call->invoke).label} == OperationKind::get) continue;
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
        return operation_text(executed.client, trace.request(executed.op));
    };
    const std::string operation = execution(again);
    execution(first);
    repeated.say(fmt::format(
        "{} took effect again when {} executed it as {}. It had already taken effect as {}",
        operation, name_of(again.node), name(entry_of(again)), name(entry_of(first))));
    if (const Record& write = trace.event(write_between(trace, others, first, again));
        write.seq != 0)
        repeated.say(
            fmt::format(", followed by {} as {}", execution(write), name(entry_of(write))));
    return repeated.say(".").with_summary(
        "{0.node} executed {0.request} again as {0.entry}, although it had taken effect as "
        "{2.entry}.");
}

}  // namespace

// Adds the contradicting operations, the servers that answered them, and the order that rules out a
// linearization.
void ExplanationBuilder::add_contradiction(const linearizability::Violation& violation) {
    std::vector<const Call*> calls;
    for (const OperationId op : violation.core)
        if (const Call* call = trace_.call(op); call != nullptr && call->result != 0)
            calls.push_back(call);
    if (calls.empty() || calls.size() < violation.core.size()) return;
    const Seq wrong = calls.front()->result;
    std::sort(calls.begin(), calls.end(),
              [](const Call* a, const Call* b) { return a->invoke < b->invoke; });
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
        return std::find(violation.core.begin(), violation.core.end(), op) != violation.core.end();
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

// Adds the state of the server that answered a read without a log entry, and why it may have been
// outdated.
void ExplanationBuilder::add_read(Seq served) {
    const Record& record = trace_.event(served);
    std::vector<Statement> statements{trace_.happened(served), belief_at(trace_, served)};
    const CitedState state = trace_.state(record.node, served);
    const std::optional<Statement> early = no_commit_in_term(trace_, served);
    if (early && term_it_led(trace_, served) == Term{}) statements.push_back(*early);
    // A leader may answer a read that began before its successor was elected. And a follower's
    // answer rests on its leader's read index, whatever its own term is.
    const std::vector<Seq>& elections = trace_.elections();
    const auto rival = std::find_if(elections.rbegin(), elections.rend(), [&](Seq seq) {
        const Record& won = trace_.event(seq);
        return seq < trace_.call(record.op)->invoke && won.node != record.node &&
               won.term > state.term.value;
    });
    if (rival != elections.rend() && state.role == raft::Role::leader)
        add_successor(served, *rival, statements);
    steps_.add(essential, std::move(statements));
}

// Tells that another server had won the election `rival` before a leader served a read, and why the
// leader didn't notice.
void ExplanationBuilder::add_successor(Seq served, Seq rival, std::vector<Statement>& statements) {
    const Record& read = trace_.event(served);
    const Record& won = trace_.event(rival);
    Statement deposed = trace_.about(served, Topic::detail);
    deposed.say(fmt::format("But {} earlier, ", span_text(read.time - won.time)))
        .add("{0.node} had become leader of term {0.term}.",
             {trace_.cite(rival, wins(won.node, Term{won.term}))});
    // A read before the leader's first commit is the more telling mistake.
    if (statements.back().gist.empty())
        deposed.gist =
            fmt::format("{} answered a read{}, although {} had become leader of term {} by then.",
                        name_of(read.node),
                        follows_older_reply(trace_, read)
                            ? " on a reply that had been sent before the read began"
                            : "",
                        name_of(won.node), Term{won.term});
    statements.push_back(deposed);
    add_active_partition(served);
    add_lease(read.node, served);
    std::optional<Statement> support = unconfirmed_read(trace_, read);
    if (!support) support = confirmations_at(trace_, served);
    if (support) statements.push_back(*support);
    add_election(rival, detail);
}

// Adds the partition that was active at the event, if any.
void ExplanationBuilder::add_active_partition(Seq seq) {
    std::vector<std::uint64_t> ended;
    for (Seq at = seq; at >= 1; --at) {
        const Record& each = trace_.event(at);
        if (each.kind == Kind::fault_off) ended.push_back(each.a);
        const bool is_active = each.kind == Kind::fault_on &&
                               sim::row_of(each).label == "partition" &&
                               std::find(ended.begin(), ended.end(), each.a) == ended.end();
        if (is_active) return add_event(detail, at);
    }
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
        const auto word = call.result == 0
                              ? ResultWord::timeout
                              : static_cast<ResultWord>(trace_.event(call.result).label);
        const bool is_known = word != ResultWord::timeout && word != ResultWord::refused;
        const auto kind = static_cast<OperationKind>(trace_.event(call.invoke).label);
        if (is_known || kind == OperationKind::get) continue;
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
        const Seq skipped = trace_.next(proposal.node, proposed, [&](const Record& each) {
            return trace_.is(each.seq, TraceKind::applied) &&
                   entry_of(each) == entry_of(proposal) &&
                   static_cast<Effect>(each.label) == Effect::expired;
        });
        if (skipped != 0) return add_event(detail, skipped);
    }
}

// Explains why no server executed an entry: a partition, the next leader, and when the old leader
// stepped down.
void ExplanationBuilder::add_stranded_write(Seq proposal, Seq end) {
    add_event(detail, proposal);
    add_active_partition(proposal);
    const Record& proposed = trace_.event(proposal);
    const std::vector<Seq>& elections = trace_.elections();
    const auto rival = std::find_if(elections.begin(), elections.end(), [&](Seq seq) {
        return seq > proposal && trace_.event(seq).term > proposed.term;
    });
    if (rival != elections.end() && *rival < end) add_election(*rival, detail);
    const Seq stepped_down = trace_.next(proposed.node, proposal, [](const Record& each) {
        return has_kind(each, TraceKind::role_changed) &&
               each.label == static_cast<std::uint8_t>(raft::Role::follower);
    });
    add_event(detail, stepped_down);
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
        return violation == nullptr && !is_vacuous() && !is_stalled;
    const auto request = parse_request(trace_.text(call.invoke));
    return request.has_value() && request->key == detected_.contradiction()->key;
}

bool ExplanationBuilder::is_vacuous() const {
    return trace_.finding() != nullptr && trace_.finding()->verdict == "vacuous";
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
        return std::any_of(call.proposals.begin(), call.proposals.end(), [&](Seq proposed) {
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

// Operations that were executed more than once, because a retry was not recognized.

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
    const Record& asked = trace_.event(request_of(first));
    const Record& retried = trace_.event(request_of(again));
    if (asked.seq == 0 || asked.seq >= retried.seq) return;
    const auto is_answer = [&](const Record& event) {
        return event.op == call.op && event.kind == Kind::deliver && event.peer == asked.peer;
    };
    if (trace_.previous(call.client, retried.seq, is_answer) > asked.seq) return;
    const EventPattern asks = EventPattern{Kind::send, call.client}.of_operation(call.op);
    const EventPattern answers{Kind::deliver, call.client, asked.peer};
    Statement retry = trace_.about(retried.seq, Topic::detail, asks);
    retry.cite(trace_.cite(asked.seq, asks))
        .cite(none(answers.of_operation(call.op), asked.seq, retried.seq))
        .say(fmt::format("{} sent {} again, to {}, because {} had not answered for {}.",
                         name_of(call.client), quoted_request(trace_.request(call.op)),
                         retried.peer == asked.peer ? "the same server" : name_of(retried.peer),
                         name_of(asked.peer), span_text(retried.time - asked.time)));
    const Seq lost = trace_.next(asked.peer, asked.seq, [&](const Record& event) {
        return event.op == call.op && event.kind == Kind::drop && event.peer == call.client;
    });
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
        const auto repeated = repeated_execution(trace_, *call, answered, calls);
        if (!repeated) continue;
        steps_.add(essential, {*repeated});
        // Its entries begin with the later one.
        add_retry(*call, proposed_at(repeated->entries[1]), proposed_at(repeated->entries[0]));
    }
}

}  // namespace whitewater::kv
