// Searches a trace for events, and for the beginnings and ends of candidacies and leaderships.
#pragma once

#include <functional>

#include "raft/interface/types.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::scenarios {

// The events from `first` to `last`, with both.
struct EventSpan {
    sim::Seq first = 0;
    sim::Seq last = 0;

    bool contains(sim::Seq seq) const { return first <= seq && seq <= last; }
    bool overlaps(const EventSpan& other) const {
        return first <= other.last && other.first <= last;
    }
};

using EventTest = std::function<bool(const sim::Record&)>;

bool takes_role(const sim::Record& event, raft::Role role);
bool wins_election(const sim::Record& event);
// Returns true if a server becomes a candidate or a pre-candidate.
bool stands_for_election(const sim::Record& event);

class EventSearch {
  public:
    // `trace` must outlive this object.
    explicit EventSearch(const sim::Trace& trace) : trace_(trace) {}

    // These return the last or the first event of the span that passes the test, or null.
    const sim::Record* last_in(EventSpan span, const EventTest& test) const;
    const sim::Record* first_in(EventSpan span, const EventTest& test) const;
    // Returns the election of the highest term up to the event, or null. A candidate whose votes
    // were delayed can win an old term late.
    const sim::Record* newest_leader(sim::Seq until) const;
    // Returns the event with which the server began to stand, before all rounds that it has lost.
    const sim::Record& start_of_candidacy(const sim::Record& last) const;
    // Returns the crash or the change of role that ended the leadership up to `until`, or null.
    const sim::Record* end_of_leadership(const sim::Record& election, sim::Seq until) const;
    // Returns the server's term once it has handled the input that led to the change of role. An
    // adapter may report the new role before the new term.
    std::uint64_t term_after_input(const sim::Record& change) const;
    // Returns the servers to which the node has sent a message within the span.
    NodeSet peers_of(NodeId node, EventSpan span) const;

  private:
    const sim::Trace& trace_;
};

}  // namespace whitewater::scenarios
