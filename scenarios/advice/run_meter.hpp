// Counts how often the Raft does needless work or neglects a task in one run.
//
//     RunMeter meter(scenario.setup, {});
//     run(scenario, {.recording = &meter, .consensus = meter.watching(kv::our_raft)});
//     const BudgetCounts counts = meter.counts();
#pragma once

#include <memory>
#include <set>

#include "kv/cluster/cluster.hpp"
#include "raft/invariants/judge/traits.hpp"
#include "scenarios/advice/budgets/counts.hpp"
#include "scenarios/advice/waste/cost_meter.hpp"
#include "scenarios/verdict/exemption.hpp"

namespace whitewater::scenarios {

class RunMeter final : public sim::Sink {
  public:
    // `lacking` has the features that the Raft lacks. REQUIRES: `setup` has only settings that the
    // Raft obeys, and outlives the meter.
    RunMeter(const Setup& setup, std::set<Feature> lacking, raft::Traits traits = {});
    ~RunMeter() override;

    // Returns a factory whose servers show the administrator's requests to this meter.
    kv::ConsensusFactory watching(kv::ConsensusFactory factory);

    Depth depth() const override { return Depth::contents; }
    void on_record(const sim::Record& event, std::string_view text) override;
    void on_details(sim::Details details) override;
    void on_fact(const sim::Fact&) override {}

    // Returns the count of each budget. A budget that doesn't fit the Raft's design has no cases,
    // and exemptions() names it.
    BudgetCounts counts() const;
    std::vector<Exemption> exemptions() const;

  private:
    class Duties;
    class MeteredServer;

    CostMeter costs_;
    std::unique_ptr<Duties> duties_;
};

}  // namespace whitewater::scenarios
