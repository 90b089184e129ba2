// Finds and counts the events that match a pattern, by scanning the trace.
#include <algorithm>

#include "scenarios/explain/stalls/decisions.hpp"
#include "scenarios/explain/statements/stall_end.hpp"

namespace whitewater::explain::decisions {

// Returns the first matching arrival after `after` with which the receiver has heard from a
// majority, counting itself. Returns 0 if there is none, or if it is uncertain what a majority is:
// the members changed meanwhile or aren't reported, or the Raft has its own quorum sizes.
Seq TraceQueries::first_majority(const EventPattern& arrivals, Seq after) const {
    const raft::Configuration members = index_.members(after);
    NodeSet heard = NodeSet::of(arrivals.node);
    Seq seq = after;
    while (seq != 0 && !members.is_met_by(heard)) {
        seq = first(arrivals, seq);
        // When the arrivals run out, `seq` is 0, and the empty event 0 has no peer.
        if (is_node(index_.event(seq).peer)) heard.insert(index_.event(seq).peer);
    }
    // n1 may still use a joint configuration that the others have left, and then needs more votes.
    const Seq configured = last(does(arrivals.node, TraceKind::configured), after);
    if (configured != 0 && index_.members(configured) != members) return 0;
    const bool counts_majorities =
        sees({raft::Evidence::members}) && kv::quorum_sizes_in(trace()).empty();
    return counts_majorities && index_.members(seq) == members ? seq : 0;
}

Seq TraceQueries::triggering_input(Seq seq) const {
    const Record& action = index_.event(seq);
    for (; seq != 0 && index_.event(seq).node == action.node; seq = index_.event(seq).cause) {
        const Record& input = index_.event(seq);
        // n1 queues the write for an append of term 3 behind that for a heartbeat of term 5. The
        // trace links both answers to the heartbeat, which can't be what the first one answers.
        const bool is_answer = of_kind(TraceKind::ack_sent, TraceKind::vote_sent)(action);
        if (is_answer && input.kind == Kind::deliver &&
            (input.peer != action.peer || input.term > action.term))
            return 0;
        if (of_kind(Kind::deliver, Kind::timer_fired, Kind::boot)(input)) return seq;
    }
    return 0;
}

std::uint64_t TraceQueries::detail(Seq seq, TraceDetail key) const {
    return index_.details(index_.event(seq).msg).number(key);
}

// Sums up the log as one range of entries for each of its last few terms.
CitedFact TraceQueries::state(NodeId server, Seq moment) const {
    const Seq own_event = index_.last_of(server, moment);
    CitedState state = index_.state(server, own_event);
    state.has_snapshot = snapshot_index_at(index_, server, own_event) != Index{};
    std::vector<CitedState::Run>& log = state.log.emplace();
    // Each entry has an event, so the log can't be longer than the event's number. That bounds the
    // loop for a damaged trace.
    for (Index index = std::min(state.last, Index{own_event}); index > Index{};
         index = previous(index)) {
        const Term term = index_.server(server, own_event).term_at(index);
        if (log.empty() || log.back().last.term != term) {
            if (log.size() == CitedState::max_runs) break;
            log.push_back({index, {term, index}});
        }
        log.back().first = index;
    }
    std::ranges::reverse(log);
    return state;
}

CitedFact TraceQueries::never(const EventPattern& pattern, Seq after) const {
    EventCount counted = none(pattern, after, end());
    counted.span = end_time(trace()) - index_.event(after).time;
    return counted;
}

CitedFact TraceQueries::majority(const EventPattern& arrivals, Seq after, Seq until) const {
    EventCount counted = count(arrivals, after, until);
    counted.bound = EventCount::Bound::majority;
    return counted;
}

EventCount TraceQueries::count(const EventPattern& pattern, Seq after, Seq until) const {
    EventCount counted{pattern, after, until};
    counted.span = index_.event(until).time - index_.event(after).time;
    NodeSet& peers = counted.peers.emplace();
    for (Seq seq = first(pattern, after); seq != 0 && seq <= until; seq = first(pattern, seq)) {
        ++counted.count;
        if (is_node(index_.event(seq).peer)) peers.insert(index_.event(seq).peer);
    }
    return counted;
}

Statement TraceQueries::trigger_sentence(Seq seq) const {
    const Record& input = index_.event(triggering_input(seq));
    if (input.seq == 0 || !is_node(input.node)) return {};
    const char* form = "{0.node} had received {0.message} from {0.peer} at {0.time}. ";
    if (input.kind == Kind::boot) form = "{0.node} had started from its disk at {0.time}. ";
    if (input.kind == Kind::timer_fired) form = "{0.node}'s timer had fired at {0.time}. ";
    return Statement{seq}.add(form, {cite(input.seq)});
}

Statement TraceQueries::on_arrival(Seq arrival) const {
    return Statement{arrival}.add("{0.node}, {1.role}, received {0.message} from {0.peer}.",
                                  {cite(arrival), state(index_.event(arrival).node, arrival)});
}

}  // namespace whitewater::explain::decisions
