// Evaluates the conditions of a scenario.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "kv/client/client.hpp"
#include "kv/cluster/cluster.hpp"
#include "kv/cluster/workload.hpp"
#include "scenarios/language/condition.hpp"
#include "scenarios/run/conditions/message_counts.hpp"
#include "scenarios/run/faults/chaos_run.hpp"
#include "scenarios/run/faults/injector.hpp"
#include "scenarios/run/setup/selection.hpp"
#include "sim/base/time.hpp"

namespace whitewater::scenarios {

// The values that steps have named. Selection keeps the names of nodes.

// An operation that an earlier step has issued.
struct NamedOperation {
    OperationId id;
    OperationKind kind{};
    std::optional<kv::OperationResult> result{};  // nullopt until it ends
};

struct NamedValues {
    Time time_of(const At& step) const {
        const auto base = times.find(step.base);
        return base == times.end() ? step.time : base->second + (step.time - Time{});
    }

    std::map<std::string, Time> times;
    std::map<std::string, std::uint64_t> terms;
    std::map<std::string, NamedOperation> operations;
};

// Returns true if `result` is one of the outcomes that the scenario allows.
bool matches(const std::vector<Outcome>& outcomes, OperationKind kind,
             const kv::OperationResult& result);

// Evaluates conditions against the current state of a run. Everything that it refers to must
// outlive it.
struct Conditions {
    const kv::Cluster& cluster;
    const Selection& selection;
    const NamedValues& named;
    const std::vector<std::unique_ptr<kv::Workload>>& loads;
    const MessageCounts& messages;
    const Injector& faults;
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
