// Collects what a finished run adds to its result: findings, statistics, and stacks.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "kv/cluster/observers/operation_tracker.hpp"
#include "scenarios/run/conditions/conditions.hpp"
#include "scenarios/run/setup/run_options.hpp"
#include "scenarios/verdict/exemption.hpp"
#include "scenarios/verdict/findings/verdict.hpp"
#include "scenarios/verdict/judge.hpp"

namespace whitewater::scenarios {

// The verdict on what the clients of a run saw.
struct JudgedHistory {
    std::string path;  // how it was judged: "witness", "blocks", "search"
    std::optional<Finding> finding{};
};
JudgedHistory check_history(const kv::OperationTracker& operations,
                            const linearizability::SearchBudget& budget);

// Returns a finding if the store broke real-time order without any client noticing. If the run has
// `others` beyond early warnings, it would add nothing.
std::optional<Finding> unobserved_violation(const kv::OperationTracker& operations,
                                            const std::vector<Finding>& others);

// Returns the exemption that says how many writes the forced clusters of a run have lost, if any.
std::optional<Exemption> lost_writes_exemption(const kv::OperationTracker& operations);

// Returns the Raft's own failure, and a failed CHECK, if the cluster has stopped for those.
std::vector<Finding> failed_checks(const kv::Cluster& cluster);

// Fills in the run's statistics: its length, elections, operations, faults, and active checks.
void add_figures(const Scenario& scenario, const kv::Cluster& cluster, const Conditions& conditions,
                 RunFigures& figures);

// Returns the adapter's warnings, and an exemption for each halt or loss that is allowed.
Reports notices_of(const kv::Cluster& cluster);

// Adds the latest damage to files before a failure to its sentence.
void name_damage(const kv::Cluster& cluster, Finding& finding);

// Names the flag that rules out a save that has overtaken another, if the failure can depend on
// one: the server crashed before both were durable, or the failure's server is still writing them.
void name_overtaking(const kv::Cluster& cluster, Finding& finding);

// The places where the threads of another Raft wait. They explain why something didn't happen.

// Returns the stacks of all running servers, each line prefixed with the server's name.
std::string stacks_of(const kv::Cluster& cluster);

// Returns the part of a report that shows `stacks`; empty unless they can explain the finding.
std::string stack_lines(const Finding& finding, std::string_view stacks);

}  // namespace whitewater::scenarios
