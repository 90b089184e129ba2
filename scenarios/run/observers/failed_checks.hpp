// Turns the assertions that failed in a run into findings.
#pragma once

#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/verdict/verdict.hpp"

namespace whitewater::scenarios {

// Returns the Raft's own failure, and a failed CHECK, if the cluster has stopped for those.
std::vector<Finding> failed_checks(const kv::Cluster& cluster);

}  // namespace whitewater::scenarios
