// Counts the needless work of one run. It sees only the events, so it works for every Raft.
//
//     CostMeter meter(scenario.setup);
//     run(scenario, {.recording = &meter});
//     const Costs costs = meter.costs();
#pragma once

#include "scenarios/advice/waste/meters.hpp"

namespace whitewater::scenarios {

class CostMeter : public sim::Sink {
  public:
    // `setup` must outlive the meter.
    explicit CostMeter(const Setup& setup) : situation_(setup) {}
    CostMeter(const CostMeter&) = delete;

    void on_record(const sim::Record& event, std::string_view text) override {
        // The meters assume that all servers vote, and that nobody asks for an election.
        is_over_ = is_over_ || kv::is_request_to_force(event) ||
                   meters::is(event, kv::TraceKind::members) ||
                   (meters::is(event, kv::TraceKind::requested) &&
                    kv::RequestKind{event.label} < kv::RequestKind::snapshot);
        if (is_over_) return;
        if (event.node != nobody && !is_client(event.node)) {
            elections_.follow(event);
            replication_.follow(event);
        }
        situation_.follow(event, text);
    }
    void on_details(sim::Details details) override { situation_.follow_details(details); }
    void on_fact(const sim::Fact&) override {}

    const Costs& costs() const { return situation_.costs; }

  private:
    bool is_over_ = false;
    meters::Situation situation_;
    meters::Elections elections_{situation_};
    meters::Replication replication_{situation_};
};

}  // namespace whitewater::scenarios
