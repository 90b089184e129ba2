// Runs a cluster without a scenario.
#pragma once

#include <functional>

#include "kv/cluster/cluster.hpp"

namespace whitewater::kv {

// Returns the settings of a cluster with this many servers and three clients.
ClusterSettings cluster_of(std::uint32_t nodes, std::uint64_t seed = 1);

void run_for(Cluster& cluster, Duration span);

// Runs the cluster until the condition holds. Returns false if it doesn't within `limit`.
[[nodiscard]] bool run_until(Cluster& cluster, const std::function<bool()>& condition,
                             Duration limit = seconds(20));

// Runs the cluster until it has a leader, and returns it. REQUIRES: one can be elected.
NodeId elect(Cluster& cluster);

// Submits an operation to the client, and runs the cluster until it has ended.
OperationResult perform(Cluster& cluster, std::uint32_t client, const Request& request,
                        NodeId via = nobody);

}  // namespace whitewater::kv
