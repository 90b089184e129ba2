// Searches the trace of a failed run for the evidence of a server's wrong decision.
#pragma once

#include <initializer_list>

#include "scenarios/explain/builder/parts.hpp"
#include "scenarios/explain/claims/statement.hpp"

namespace whitewater::kv::decisions {

using enum raft::MessageKind;
using enum EventPattern::Answer;
using raft::Role;

// These return a pattern for the messages of one kind that a server sends or receives, or for its
// other events of one kind.
EventPattern sends(NodeId server, MessageKind kind);
EventPattern gets(NodeId server, MessageKind kind);
EventPattern does(NodeId server, TraceKind kind);

// Queries on the trace of a failed run, which also build the evidence for a Statement.
class TraceQueries {
  public:
    // REQUIRES: all arguments outlive this object.
    TraceQueries(const sim::Trace& trace, TraceIndex& index, const raft::Findings& findings);

    const sim::Trace& trace() const { return trace_; }
    TraceIndex& index() const { return index_; }
    const Record& operator[](Seq seq) const { return index_.event(seq); }
    // Returns the last event to examine. If the cluster failed to recover, that is the last one up
    // to the deadline, because later writes may get the cluster going again.
    Seq end() const { return end_; }
    // Returns true if the Raft reports these kinds of events. If it doesn't report votes, a trace
    // without one doesn't prove that nobody voted.
    bool sees(raft::EvidenceSet evidence) const { return findings_.has(evidence); }

    // These return the first matching event after `after`, or the last one up to `until`; 0 if
    // there is none.
    Seq first(const EventPattern& pattern, Seq after) const;
    Seq last(const EventPattern& pattern, Seq until) const;
    Seq last(const EventPattern& pattern) const { return last(pattern, end()); }
    // Returns the server's last event up to `until`.
    Seq last_of(NodeId server, Seq until) const;
    // Returns the first matching arrival after `after` with which the receiver has heard from a
    // majority, counting itself; 0 if there is none. Returns `after` if the receiver alone is a
    // majority. REQUIRES: `after` is an event of the receiver.
    Seq first_majority(const EventPattern& arrivals, Seq after) const;
    // Returns the arrival, timer, or start that led to the server's event, even if a disk write
    // lies between them; 0 if there is none.
    Seq triggering_input(Seq seq) const;
    // Returns a field of the event's message, such as its commit index; 0 if there is none.
    std::uint64_t detail(Seq seq, TraceDetail key) const;

    // These return evidence for a Statement: an event, a server's state, that no event matches,
    // that a majority answered, and a count. never() and majority() don't verify their claims;
    // is_confirmed() does that later.
    CitedFact cite(Seq seq) const;
    CitedFact state(NodeId server, Seq moment) const;
    CitedFact never(const EventPattern& pattern, Seq after) const;
    CitedFact majority(const EventPattern& arrivals, Seq after, Seq until) const;
    EventCount count(const EventPattern& pattern, Seq after, Seq until) const;
    EventCount count(const EventPattern& pattern, Seq after) const {
        return count(pattern, after, end());
    }

    // Returns the beginning of a statement: "n2, a follower in term 1, received ... from n1."
    Statement on_arrival(Seq arrival) const;
    // Returns a sentence such as "n2's timer had fired at 1s. " for triggering_input(seq), or an
    // empty statement.
    Statement trigger_sentence(Seq seq) const;

  private:
    const sim::Trace& trace_;
    TraceIndex& index_;
    const raft::Findings& findings_;
    Seq end_;
};

}  // namespace whitewater::kv::decisions
