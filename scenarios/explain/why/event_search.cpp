// Each search walks through the events, because one answer needs only a few searches.
#include "scenarios/explain/why/event_search.hpp"

#include "kv/store/trace_schema.hpp"

namespace whitewater::scenarios {

using kv::TraceKind;
using sim::Record;
using sim::Seq;

bool takes_role(const Record& event, raft::Role role) {
    return has_kind(event, TraceKind::role_changed) && raft::Role{event.label} == role;
}

bool wins_election(const Record& event) {
    return takes_role(event, raft::Role::leader);
}

bool stands_for_election(const Record& event) {
    return takes_role(event, raft::Role::pre_candidate) || takes_role(event, raft::Role::candidate);
}

const Record* EventSearch::last_in(EventSpan span, const EventTest& test) const {
    for (Seq seq = span.last; seq >= span.first && seq > 0; --seq)
        if (test(trace_.records[seq - 1])) return &trace_.records[seq - 1];
    return nullptr;
}

const Record* EventSearch::first_in(EventSpan span, const EventTest& test) const {
    for (Seq seq = span.first; seq <= span.last; ++seq)
        if (test(trace_.records[seq - 1])) return &trace_.records[seq - 1];
    return nullptr;
}

const Record* EventSearch::newest_leader(Seq until) const {
    const Record* newest = nullptr;
    for (Seq seq = 1; seq <= until; ++seq) {
        const Record& event = trace_.records[seq - 1];
        if (wins_election(event) && (newest == nullptr || event.term > newest->term))
            newest = &event;
    }
    return newest;
}

const Record& EventSearch::start_of_candidacy(const Record& last) const {
    const Record* before = last_in({1, last.seq - 1}, [&last](const Record& event) {
        const bool has_other_role =
            has_kind(event, TraceKind::role_changed) && !stands_for_election(event);
        return event.node == last.node && (has_other_role || event.kind == sim::Kind::boot);
    });
    const EventSpan span{before == nullptr ? 1 : before->seq, last.seq};
    const Record* start = first_in(span, [&last](const Record& event) {
        return event.node == last.node && stands_for_election(event);
    });
    return start == nullptr ? last : *start;
}

const Record* EventSearch::end_of_leadership(const Record& election, Seq until) const {
    return first_in({election.seq, until}, [&election](const Record& event) {
        const bool steps_down = has_kind(event, TraceKind::role_changed) && !wins_election(event);
        return event.node == election.node && (steps_down || event.kind == sim::Kind::crash);
    });
}

std::uint64_t EventSearch::term_after_input(const Record& change) const {
    const Record* next = first_in({change.seq, trace_.records.size()}, [&](const Record& event) {
        return event.node == change.node && has_kind(event, TraceKind::term_changed);
    });
    return next != nullptr && next->cause == change.cause ? next->term : change.term;
}

NodeSet EventSearch::peers_of(NodeId node, EventSpan span) const {
    NodeSet peers;
    for (Seq seq = span.first; seq <= span.last; ++seq) {
        const Record& event = trace_.records[seq - 1];
        if (event.kind == sim::Kind::send && event.node == node && is_node(event.peer))
            peers.insert(event.peer);
    }
    return peers;
}

}  // namespace whitewater::scenarios
