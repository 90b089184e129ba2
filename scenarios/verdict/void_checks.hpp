// The checks that mean nothing once too many servers have lost their disks.
#pragma once

#include <optional>

#include "kv/cluster/cluster.hpp"
#include "scenarios/verdict/exemption.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::scenarios {

// Without a majority of intact disks, Raft promises neither to recover nor to keep acknowledged
// writes. All other properties still hold, because no server starts with a lost disk.
inline constexpr const char* void_checks = "durability and recovery";

// Returns true if a liveness phase makes sense. Its checks can still turn out to be void.
bool has_intact_majority(const kv::Cluster& cluster);

// Return the exemption of these checks if they are void. A run and its trace give the same one.
std::optional<Exemption> void_exemption(const kv::Cluster& cluster);
std::optional<Exemption> void_exemption(const sim::Trace& trace);

}  // namespace whitewater::scenarios
