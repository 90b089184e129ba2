// Collects what stood in the way of messages and servers, with one sentence for each fault.
#pragma once

#include <set>

#include "scenarios/explain/why/fault_history.hpp"
#include "scenarios/explain/why/reasons.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::explain {

class Obstacles {
  public:
    // Both arguments must outlive this object.
    Obstacles(const sim::Trace& trace, const FaultHistory& faults)
        : trace_(trace), faults_(faults) {}

    // Adds what hindered the messages that were sent within the span, and pass the test.
    void add_messages(EventSpan span, const EventTest& is_wanted);
    // Adds the crashes that kept the server down within the span, and the faults of its machine.
    void add_server(NodeId server, EventSpan span);

    // Returns the reasons in the order in which they were first added. Chaos repeats its faults, so
    // only the first of each kind gets a line.
    std::vector<Reason> reasons() const;

  private:
    struct Obstacle {
        sim::Seq event = 0;             // a crash, a fault_on, or else the first of `messages`
        Hindrance hindrance{};          // of `messages`
        std::set<sim::Seq> messages{};  // their sends; empty if it hit a machine
        NodeSet machines{};
    };

    sim::Seq fault_of(const Obstacle& obstacle) const;
    void add_machine(NodeId server, sim::Seq event);
    std::string sentence_on_machines(const Obstacle& obstacle) const;
    std::string sentence_on_messages(const Obstacle& obstacle) const;

    const sim::Trace& trace_;
    const FaultHistory& faults_;
    std::vector<Obstacle> obstacles_;
};

}  // namespace whitewater::explain
