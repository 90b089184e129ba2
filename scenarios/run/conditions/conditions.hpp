// Evaluates the conditions of a scenario.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "kv/cluster/workload.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/run/conditions/message_counts.hpp"
#include "scenarios/run/conditions/named_values.hpp"
#include "scenarios/run/faults/chaos_run.hpp"
#include "scenarios/run/faults/counts.hpp"
#include "scenarios/run/setup/selection.hpp"

namespace whitewater::scenarios {

// Evaluates conditions against the current state of a run. Everything that it refers to must
// outlive it.
struct Conditions {
    const kv::Cluster& cluster;
    const Selection& selection;
    const NamedValues& named;
    const std::vector<std::unique_ptr<kv::Workload>>& loads;
    const MessageCounts& messages;
    const FaultCounts& faults;
    const std::vector<std::unique_ptr<ChaosRun>>& chaos_runs;

    // Returns true if the condition holds now. If one of its selectors matches nothing, it is
    // false. `key` seeds the random choices of selectors.
    bool holds(const Condition& condition, Key key) const;

    // Returns how often faults of this kind took effect, whether a step or chaos injected them.
    std::uint64_t fired(FaultKind kind) const;

    // Returns the leader that makes `leader [among A]` true, or nullopt.
    std::optional<NodeId> leader_found(const HasLeader& test, Key key) const;
};

// Describes the state of every node on one line, so that people see why a run is stuck:
// "n1 leader in term 3 (log 7, committed 7, applied 7); n2 down". summary_opening() cuts it off.
std::string describe(const kv::Cluster& cluster);

}  // namespace whitewater::scenarios
