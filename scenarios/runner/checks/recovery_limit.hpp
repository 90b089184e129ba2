// How long a cluster may take to recover.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/runner/exemption.hpp"

namespace whitewater::scenarios {

// A Raft that recovers slowly is wasteful, but only one that has stopped does harm.
enum class Patience : std::uint8_t {
    usual,     // for a Raft that retries at each heartbeat and election timeout, as ours does
    generous,  // for one that may back off
};

// The usual limit, and whatever extends it.
class RecoveryLimit {
  public:
    // Starts now, before the faults are repaired. `cluster` must outlive this object.
    RecoveryLimit(const Setup& setup, const kv::Cluster& cluster, Patience patience);

    Duration usual() const { return usual_; }
    // Adds the usual limit `count` times. `reason` may follow the word "because".
    void extend(const char* variant, std::size_t count, const std::string& reason);
    // Counts the same time from now on.
    void restart() { began_ = cluster_.world().now(); }
    Time deadline() const;
    // Returns the extensions if the usual limit has passed. Until then, they have excused nothing.
    std::vector<Exemption> exemptions() const;

  private:
    void add(const char* variant, Duration time, const std::string& reason);
    Duration time_for_snapshots() const;

    const kv::Cluster& cluster_;
    Time began_;
    Duration usual_;
    Duration added_;
    std::uint64_t chunk_;
    Duration time_per_chunk_;
    std::vector<Exemption> extensions_;
};

}  // namespace whitewater::scenarios
