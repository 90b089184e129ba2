// Remembers which faults of the steps are in force, because they may explain a failure.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/runner/faults/chaos_run.hpp"

namespace whitewater::scenarios {

class FaultsInForce {
  public:
    using ChaosRuns = std::vector<std::unique_ptr<ChaosRun>>;

    // The arguments must outlive this object.
    FaultsInForce(const kv::Cluster& cluster, const ChaosRuns& chaos_runs)
        : cluster_(cluster), chaos_runs_(chaos_runs) {}

    // Call these right before the step is carried out. `nodes` are those of each selector.
    void note(const FaultStep& fault, std::vector<NodeSet> nodes, const Step& step);
    void note(const Chaos& chaos, const Step& step);

    // Returns ", with 'isolate n1' (line 12, since 1.204s) in force", or "" if no fault is.
    std::string clause() const;

  private:
    // A step and the nodes that its selectors matched, without those that were healed.
    struct Entry {
        const Step* step = nullptr;
        const FaultStep* fault = nullptr;  // null: chaos
        std::vector<NodeSet> nodes;
        Time since;
        Time until = Time::never();
    };

    void replace(const MachineFault& fault, NodeSet nodes);
    void heal(NodeSet nodes);
    void add(Entry entry);
    bool is_in_force(const Entry& entry) const;
    std::string words_for(const Entry& entry) const;
    std::vector<std::string> drawn_by_chaos() const;

    const kv::Cluster& cluster_;
    const ChaosRuns& chaos_runs_;
    std::vector<Entry> entries_;  // oldest first; some may have ended
};

}  // namespace whitewater::scenarios
