// Translates a scenario's setup into the settings of the cluster.
#pragma once

#include <cstdint>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/language/setup.hpp"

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

// Time limits count one sync for each save, but a real store needs several. hashicorp/raft saves a
// vote as three keys, and BoltDB syncs twice for each. Returns a setup to compute such limits from.
inline Setup with_slow_saves(Setup setup) {
    constexpr int syncs_per_save = 6;
    setup.disk.sync.max = setup.disk.sync.max * syncs_per_save;
    return setup;
}

// Returns with_slow_saves(setup) if the servers use their own files, and otherwise `setup`.
inline Setup with_saves_of(const kv::Cluster& cluster, const Setup& setup) {
    for (const NodeId id : (cluster.servers() & cluster.world().machines()))
        if (cluster.world().files_at_start(id) != nullptr) return with_slow_saves(setup);
    return setup;
}

}  // namespace whitewater::scenarios
