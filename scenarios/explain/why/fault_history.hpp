// The faults of a trace: when each was in force, and which one hit a message or a server.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/explain/why/event_search.hpp"

namespace whitewater::scenarios {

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
    bool is_on_links(const EventSpan& fault, const sim::Record& sent) const;
    bool is_on_machine(const EventSpan& fault, NodeId server) const;
    Hindrance hindrance_of_lost(const sim::Record& sent, const sim::Record& drop) const;
    bool has_delayed(const EventSpan& fault, const sim::Record& sent, sim::Seq arrival) const;

    const sim::Trace& trace_;
    std::vector<EventSpan> faults_;         // by their beginnings
    std::map<sim::Seq, sim::Seq> endings_;  // of messages: the first delivery, or else a drop
};

}  // namespace whitewater::scenarios
