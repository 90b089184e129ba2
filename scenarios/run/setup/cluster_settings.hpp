// Translates a scenario's setup into the settings of the cluster.
#pragma once

#include <cstdint>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

kv::ClusterSettings cluster_settings(const Setup& setup, std::uint64_t seed);

// Returns the longest latency that the network line allows.
Duration longest_latency(const Setup& setup);

// Returns how much simulated time the cluster has to recover in the liveness phase:
// 40 * max(E, 10 * (L + S)), where E, L, and S are the longest election timeout, latency, and sync.
Duration recovery_bound(const Setup& setup);

kv::OperationKind operation_kind(OperationKind kind);
kv::RequestKind request_kind(Administration::Kind kind);

// Returns the values of raft::MessageKind that a word of the language stands for.
std::vector<std::uint8_t> kinds_of(MessageKind kind);

}  // namespace whitewater::scenarios
