// Runs a chaos block in the simulator.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/run/faults/administrator.hpp"
#include "scenarios/run/faults/injector.hpp"
#include "sim/chaos/injector.hpp"

namespace whitewater::scenarios {

// Translates the clauses for the simulator. Their selectors are resolved again at each firing.
class ChaosRun {
  public:
    struct Targets {
        kv::Cluster& cluster;
        Injector& injector;
        Administrator& administrator;
    };
    // Starts the chaos of `step` immediately. The arguments must outlive the run. Clauses whose
    // kind of fault is inert in `injector` have no effect.
    ChaosRun(const Step& step, const Targets& on, std::uint64_t seed);

    bool is_over() const { return injector_->is_over(); }
    // Ends the chaos now and undoes its faults.
    void stop() { injector_->stop(); }

    // How often a clause fired and had an effect.
    struct ClauseRecord {
        Spot at;
        bool is_precaution = false;
        bool is_too_rare = false;  // the chaos ends before the clause can fire
        sim::ChaosInjector::ClauseReport report;
        bool depends_on_raft = false;  // as FaultRow::IfIdle describes it
    };
    std::vector<ClauseRecord> record() const;
    // Returns how often the clauses with this kind of fault had an effect.
    std::uint64_t fired(FaultKind kind) const;

  private:
    bool has_no_turn() const;

    const Chaos& chaos_;
    std::vector<ChaosClause> clauses_;             // the resolvers refer to their selectors
    std::vector<const ChaosClause*> sources_;      // by index of the simulator's clause
    std::vector<std::optional<FaultKind>> kinds_;  // likewise
    std::unique_ptr<sim::ChaosInjector> injector_;
};

}  // namespace whitewater::scenarios
