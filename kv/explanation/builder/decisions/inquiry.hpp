// The questions that the search for a wrong decision asks of a trace.
#pragma once

#include <initializer_list>

#include "kv/explanation/builder/parts.hpp"
#include "kv/explanation/claims/statement.hpp"

namespace whitewater::kv::decisions {

using enum raft::MessageKind;
using enum EventPattern::Answer;
using raft::Role;

// These return the pattern of a server's messages of one kind, or of its other events.
EventPattern sends(NodeId server, MessageKind kind);
EventPattern gets(NodeId server, MessageKind kind);
EventPattern does(NodeId server, TraceKind kind);

class Inquiry {
  public:
    // All arguments must outlive it.
    Inquiry(const sim::Trace& trace, TraceIndex& index, const raft::Findings& findings);

    const sim::Trace& trace() const { return trace_; }
    TraceIndex& index() const { return index_; }
    const Record& operator[](Seq seq) const { return index_.event(seq); }
    // Returns the last event that counts. After a stall, later writes may get the cluster going.
    Seq end() const { return end_; }
    // Returns true if the Raft reports these things. Otherwise, their absence proves nothing.
    bool sees(raft::EvidenceSet evidence) const { return findings_.has(evidence); }

    // These return 0 if no event matches.
    Seq first(const EventPattern& pattern, Seq after) const;
    Seq last(const EventPattern& pattern, Seq until) const;
    Seq last(const EventPattern& pattern) const { return last(pattern, end()); }
    // Returns the server's last event up to `until`.
    Seq last_of(NodeId server, Seq until) const;
    // Returns the first arrival after `after` with which the senders and the receiver are a
    // majority. That is `after` if the receiver alone is one. REQUIRES: it is the receiver's event.
    Seq first_majority(const EventPattern& arrivals, Seq after) const;
    // Returns the arrival, timer, or start that led to the server's event, perhaps over writes to
    // its disk; 0 if there is none.
    Seq input_behind(Seq seq) const;
    // Returns a detail of the event's message; 0 if there is none.
    std::uint64_t detail(Seq seq, TraceDetail key) const;

    // These return grounds. never() and majority() only assert; the checker counts for itself.
    Ground cite(Seq seq) const;
    Ground state(NodeId server, Seq at) const;
    Ground never(const EventPattern& pattern, Seq after) const;
    Ground majority(const EventPattern& arrivals, Seq after, Seq until) const;
    EventCount count(const EventPattern& pattern, Seq after, Seq until) const;
    EventCount count(const EventPattern& pattern, Seq after) const {
        return count(pattern, after, end());
    }

    // Returns the beginning of a statement: "n2, a follower in term 1, received ... from n1."
    Statement on_arrival(Seq arrival) const;
    // Returns a sentence about input_behind(seq), with a space after it; or an empty statement.
    Statement occasion_of(Seq seq) const;

  private:
    const sim::Trace& trace_;
    TraceIndex& index_;
    const raft::Findings& findings_;
    Seq end_;
};

}  // namespace whitewater::kv::decisions
