// How long a save takes if a guest's own storage code makes it.
#pragma once

#include "kv/cluster/cluster.hpp"
#include "scenarios/language/setup.hpp"

namespace whitewater::scenarios {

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
