// Says whether the message behind a decision was late, duplicated, or from an earlier term, and
// why.
#include <algorithm>
#include <utility>
#include <vector>

#include "scenarios/explain/stalls/decisions.hpp"
#include "scenarios/explain/statements/messages.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::explain::decisions {

namespace {

// Returns the median time that the messages of the run were in flight.
// REQUIRES: a message has arrived.
Duration usual_latency(const TraceQueries& run) {
    std::vector<Duration> latencies;
    for (const Record& event : run.trace().records)
        if (event.kind == Kind::deliver) latencies.push_back(event.time - run[event.msg].time);
    const auto median = latencies.begin() + static_cast<std::ptrdiff_t>(latencies.size() / 2);
    std::nth_element(latencies.begin(), median, latencies.end());
    return *median;
}

// Returns true if the fault copied the message, or accounts for at least half of its time in
// flight up to `until`. So `slow n1 -> n2 by 1ms` isn't named if a `hold` has kept it for a second.
bool accounts_for(const TraceQueries& run, const Record& fault, const Journey& message) {
    const Record& sent = run[message.sent];
    const Time until = run[message.until].time;
    const sim::Details details = run.index().details(fault.seq);
    const bool pauses_receiver = message.fate == MessageFate::late &&
                                 run.index().begins<Pause>(fault.seq) &&
                                 details.nodes(sim::DetailKey::nodes).contains(sent.peer);
    const bool hits_message = effect_on_messages(sim::row_of(fault)) == message.fate &&
                              fault.seq < sent.seq && is_on_links(details, sent);
    if (!pauses_receiver && !hits_message) return false;
    const Record& end = run[run.index().end_of_fault(fault.seq)];
    if (end.seq != 0 && end.seq < sent.seq) return false;
    if (message.fate == MessageFate::repeated) return true;
    const Time kept_until = end.seq == 0 ? until : std::min(end.time, until);
    const Duration kept = kept_until - std::max(sent.time, fault.time);
    const std::optional<std::uint64_t> delay = details.find(sim::DetailKey::by_us);
    const std::int64_t added = delay ? static_cast<std::int64_t>(*delay) : kept.us;
    return 2 * added >= (until - sent.time).us;
}

// Returns true if the fault adds a delay far above the usual latency, and the message had that one.
bool has_delay_of(const TraceQueries& run, Seq fault, const Journey& message) {
    const std::int64_t longest_usual = 5 * usual_latency(run).us;
    const auto delay =
        static_cast<std::int64_t>(run.index().details(fault).number(sim::DetailKey::by_us));
    const std::int64_t flight = (run[message.until].time - run[message.sent].time).us;
    return delay > longest_usual && flight >= delay && flight - delay <= longest_usual;
}

// Returns the fault that has delayed or copied the message, or 0 if that is uncertain.
//
// The trace doesn't say which messages `hold any 5%` or `duplicate any #3` picks. Such a fault is
// named only for a late message that no other fault explains. The network may have made a copy by
// itself, so that must also have come after the fault's own delay.
Seq fault_behind(const TraceQueries& run, const Journey& message) {
    std::vector<Seq> uncertain;
    for (Seq fault = run.last({Kind::fault_on}, message.until - 1); fault != 0;
         fault = run.last({Kind::fault_on}, fault - 1)) {
        if (!accounts_for(run, run[fault], message)) continue;
        const sim::Details details = run.index().details(fault);
        if (!details.find(sim::DetailKey::share_ppm) && !details.find(sim::DetailKey::nth))
            return fault;
        uncertain.push_back(fault);
    }
    if (uncertain.size() != 1) return 0;
    const bool is_late = message.fate == MessageFate::late;
    return is_late || has_delay_of(run, uncertain[0], message) ? uncertain[0] : 0;
}

// Returns true if the message took far longer than usual. Less is enough if a fault is behind it.
bool is_delayed(const TraceQueries& run, const Record& arrival) {
    const std::int64_t flight = (arrival.time - run[arrival.msg].time).us;
    const std::int64_t usual = usual_latency(run).us;
    return flight > 5 * usual ||
           (flight > 2 * usual && fault_behind(run, {arrival.msg, arrival.seq}) != 0);
}

// Returns true if a message that was sent later on the same link has arrived first.
bool is_overtaken(const TraceQueries& run, const Record& arrival) {
    for (const Record& other : run.index().events_of(arrival.node, arrival.msg, arrival.seq))
        if (other.kind == Kind::deliver && other.peer == arrival.peer && other.msg > arrival.msg)
            return true;
    return false;
}

// If a server applies an operation for the second time, says how it got into the log again: by a
// copy of the request, or by a retry after a lost response. Otherwise, returns nullopt.
std::optional<Statement> origin_of_repetition(const TraceQueries& run, const Record& applied) {
    const Call* call = run.index().call(run.index().operation_in(entry_of(applied)));
    if (call == nullptr) return {};
    const auto again = std::ranges::find_if(
        call->proposals, [&](Seq seq) { return entry_of(run[seq]) == entry_of(applied); });
    const auto was_executed = [&](Seq seq) {
        const Seq executed = run.index().executed(entry_of(run[seq]));
        return executed != 0 && executed < applied.seq;
    };
    if (again == call->proposals.end() ||
        std::none_of(call->proposals.begin(), again, was_executed))
        return {};
    const Record& arrival = run[run[*again].cause];
    if (arrival.kind != Kind::deliver || arrival.label != std::to_underlying(request)) return {};
    if (shows(MessageFate::repeated, arrival)) {
        Statement copy{arrival.seq};
        copy.add("The request for that entry was a duplicate of one that {0.node} had sent",
                 {run.cite(arrival.msg), run.cite(arrival.seq)});
        return end_with_fault(run, {arrival.msg, arrival.seq, MessageFate::repeated}, copy);
    }
    const Seq lost =
        run.last(EventPattern{Kind::drop}.labeled(reply).of_operation(call->op), arrival.msg);
    if (lost < call->proposals.front()) return {};
    return Statement{lost}.add("{0.peer} had retried after a response of {0.node} was lost.",
                               {run.cite(lost)});
}

}  // namespace

Statement& end_with_fault(const TraceQueries& run, const Journey& message, Statement& statement) {
    const Seq fault = fault_behind(run, message);
    if (fault != 0) statement.add(", because of {0.text}", {run.cite(fault)});
    Seq step = fault;
    while (step != 0 && !run.index().is(step, TraceKind::step)) step = run[step].cause;
    // The index of a step is its line.
    if (run[step].a != 0) statement.add(" (line {0.index})", {run.cite(step)});
    return statement.add(".");
}

std::optional<Statement> unusual_input(const TraceQueries& run, Seq action) {
    // Applying an entry follows from the log, whichever message has let the server get there.
    if (run.index().is(action, TraceKind::applied)) return origin_of_repetition(run, run[action]);
    const Record& arrival = run[run.triggering_input(action)];
    if (arrival.kind != Kind::deliver || !is_node(arrival.node) || arrival.msg == 0) return {};
    // n3 gets a request, waits for a write, and meanwhile gets a reply. The trace links all that
    // n3 does after that write to the request, although it may be handling the reply.
    if (run.last({Kind::deliver, arrival.node}, action) != arrival.seq) return {};
    const Record& sent = run[arrival.msg];
    const auto kind = static_cast<MessageKind>(arrival.label);
    const bool is_copy = shows(MessageFate::repeated, arrival);
    const bool is_late = is_delayed(run, arrival);
    // The term of a pre-vote needn't be that of its sender.
    const bool is_outdated = kind != pre_vote && kind != pre_vote_reply && arrival.term != 0 &&
                             arrival.term < run.view(arrival.node, arrival.seq).term.value;
    const bool is_reordered = is_overtaken(run, arrival);
    const bool has_odd_timing = is_copy || is_late || is_reordered;
    if (!has_odd_timing && !is_outdated) return {};

    Statement statement{arrival.seq};
    statement.add("The message that {0.node} was handling, {0.message} from {0.peer},",
                  {run.cite(arrival.seq), run.cite(sent.seq)});
    const CitedFact flight = run.count(gets(arrival.node, kind), sent.seq, arrival.seq);
    if (is_copy) {
        statement.add(" was a duplicate of one that was sent {0.span} earlier", {flight});
        end_with_fault(run, {sent.seq, arrival.seq, MessageFate::repeated}, statement);
    } else if (is_late) {
        statement.add(" arrived late, after {0.span}", {flight});
        end_with_fault(run, {sent.seq, arrival.seq, MessageFate::late}, statement);
    } else if (is_reordered) {
        statement.add(" had been overtaken by a later message.");
    }
    if (is_outdated)
        statement.add(has_odd_timing ? " It" : "")
            .add(" was from the earlier term {0.term}, and {0.node} was already {1.role}.",
                 {run.cite(arrival.seq), run.state(arrival.node, arrival.seq)});
    return statement;
}

}  // namespace whitewater::explain::decisions
