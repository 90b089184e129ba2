// How long a cluster may take to recover.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/runner/exemption.hpp"

namespace whitewater::scenarios {

// How much time a recovery gets. A slow recovery is only wasteful, so it must not be mistaken for a
// stall if the Raft may back off.
enum class Patience : std::uint8_t {
    usual,     // for a Raft that retries at each heartbeat and election timeout, as ours does
    generous,  // for one that may back off
};

// The deadline of a recovery: a usual time limit, plus extensions for delays, backlogs, and
// snapshots.
class RecoveryLimit {
  public:
    // Starts now, before the faults are repaired. `cluster` must outlive this object.
    RecoveryLimit(const Setup& setup, const kv::Cluster& cluster, Patience patience);

    Duration usual() const { return usual_; }
    // Adds the usual limit `count` times. `reason` may follow the word "because".
    void extend(const char* variant, std::size_t count, const std::string& reason);
    // Adds the usual limit once more, because the clients have asked for too much.
    void allow_for_overload() { for_overload_ = for_overload_ + usual_; }
    // Restarts the limit at the current time, with the same length.
    void restart() { began_ = cluster_.world().now(); }
    Time deadline() const;
    // Returns a note for each extension of the time limit, but only if the usual limit has passed
    // and they were needed.
    std::vector<Exemption> exemptions() const;

  private:
    void add(const char* variant, Duration time, const std::string& reason);
    Duration time_for_snapshots() const;

    const kv::Cluster& cluster_;
    Time began_;
    Duration usual_;
    Duration added_;
    Duration for_overload_;
    std::uint64_t chunk_;
    Duration time_per_chunk_;
    std::vector<Exemption> extensions_;
};

}  // namespace whitewater::scenarios
