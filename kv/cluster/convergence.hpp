// Decides whether a cluster has come to rest under one leader.
#pragma once

#include "kv/cluster/cluster.hpp"

namespace whitewater::kv {

// Returns true if the leader has appended nothing, an election timeout after it won. It can't
// commit anything then (§3.6.2), or remove what a follower has beyond the end of its log.
bool has_idle_leader(const Cluster& cluster);

// Returns the leader, unless it is still changing the members or may be about to hand over. A
// learner that was elected doesn't have to.
std::optional<NodeId> lasting_leader(const Cluster& cluster);

// Returns the running members that the leader has to bring up to date.
NodeSet converging_members(const Cluster& cluster);

// Returns true if there is a lasting leader, and each of those members that isn't `excused` is in
// its term, has caught up with it, and doesn't lead as well.
bool is_converged(const Cluster& cluster, NodeSet excused = {});

}  // namespace whitewater::kv
