// The faults of a trace: when each was in force, and which one hit a message or a server.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "raft/interface/types.hpp"
#include "scenarios/explain/statements/facts.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::explain {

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

// Returns true if a server becomes a candidate or a pre-candidate.
bool stands_for_election(const sim::Record& event);

class EventSearch {
  public:
    // `trace` must outlive this object.
    explicit EventSearch(const sim::Trace& trace) : trace_(trace) {}

    // These return the last or the first event of the span that passes the test, or null.
    const sim::Record* last_in(EventSpan span, const EventTest& test) const;
    const sim::Record* first_in(EventSpan span, const EventTest& test) const;
    // These do the same for the events that match a pattern.
    const sim::Record* last_in(EventSpan span, const EventPattern& pattern) const;
    const sim::Record* first_in(EventSpan span, const EventPattern& pattern) const;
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

// The reason why a message has not arrived as usual.
struct Hindrance {
    enum class Fate : std::uint8_t { dropped, delayed, lost_by_chance, receiver_was_down };
    Fate fate{};
    sim::Seq fault = 0;  // its fault_on; 0 if the trace shows none

    friend auto operator<=>(const Hindrance&, const Hindrance&) = default;
};

// A fault is identified by the number of its fault_on event, and 0 means none.
class FaultHistory {
  public:
    // `trace` must outlive this object.
    explicit FaultHistory(const sim::Trace& trace);

    std::optional<Hindrance> hindrance_of(const sim::Record& sent) const;
    // Returns the fault that has crashed the server. A server can also stop by itself.
    sim::Seq fault_behind(const sim::Record& crash) const;
    // Returns the faults that paused the server, or hit its disk or its clock, within the span.
    std::vector<sim::Seq> faults_of_machine(NodeId server, EventSpan span) const;

    // Returns true if the step `elect` has made this fault, so that the user hasn't written it.
    bool is_part_of_elect(sim::Seq fault) const;
    // Returns true if one step has made both faults, and they are of one kind.
    bool are_alike(sim::Seq fault, sim::Seq other_fault) const;
    // Returns "'partition n1 | n2 n3' (line 3)" for a fault or a request of the administrator.
    std::string name_with_line(sim::Seq seq) const;

  private:
    const sim::Record& event(sim::Seq seq) const { return trace_.records[seq - 1]; }
    // Returns the step of the scenario that has made a fault or a request, or 0.
    sim::Seq step_behind(sim::Seq seq) const;
    std::string_view verb_of(const EventSpan& fault) const;
    bool is_on_machine(const EventSpan& fault, NodeId server) const;
    Hindrance hindrance_of_lost(const sim::Record& sent, const sim::Record& drop) const;
    bool has_delayed(const EventSpan& fault, const sim::Record& sent, sim::Seq arrival) const;

    const sim::Trace& trace_;
    std::vector<EventSpan> faults_;         // by their beginnings
    std::map<sim::Seq, sim::Seq> endings_;  // of messages: the first delivery, or else a drop
};

}  // namespace whitewater::explain
