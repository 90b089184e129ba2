// The checks that mean nothing once too many servers have lost their disks.
#pragma once

#include <string>
#include <vector>
#include "kv/cluster/cluster.hpp"
#include "scenarios/verdict/exemption.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::scenarios {

// Without a majority of intact disks, Raft promises neither to recover nor to keep acknowledged
// writes. All other properties still hold, because no server starts with a lost disk.
inline constexpr const char* void_checks = "durability and recovery";

// Returns true if a liveness phase makes sense. Its checks can still turn out to be void.
bool has_intact_majority(const kv::Cluster& cluster);

// Return why these checks are void, or "" if they aren't. A run and its trace give the same text.
std::string void_reason(const kv::Cluster& cluster);
std::string void_reason(const sim::Trace& trace);

// Adds the exemption of these checks if they are void.
void exempt_void(const kv::Cluster& cluster, std::vector<Exemption>& list);
void exempt_void(const sim::Trace& trace, std::vector<Exemption>& list);

}  // namespace whitewater::scenarios
