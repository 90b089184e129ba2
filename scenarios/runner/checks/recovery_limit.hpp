// How long a cluster may take to recover.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/runner/exemption.hpp"

namespace whitewater::scenarios {

// The usual limit allows for at least this many attempts of a client, which loses a whole attempt
// whenever it asks a server that stays down, or a message is lost.
inline constexpr std::int64_t attempts_in_usual_limit = 40;

// How much time a recovery gets. A slow recovery is only wasteful, so it must not be mistaken for a
// stall if the Raft may back off.
enum class Patience : std::uint8_t {
    usual,     // for a Raft that retries at each heartbeat and election timeout, as ours does
    generous,  // for one that may back off
};

// The deadline of a recovery: a usual time limit, plus extensions for delays, backlogs, and
// snapshots.
//
// Most of a generous limit is for a Raft that may be asleep, and simulating that time makes a stall
// cost as much as dozens of other runs. But a Raft may declare that it retries soon. Its recovery
// then also ends after a standstill: a usual limit in which no server's term, commit index, or
// applied index has risen. While it makes progress, however slowly, it keeps the whole time.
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
    // Call this after each event. Without it, no standstill shortens the limit.
    void watch_progress();
    // Returns true if the cluster has stood still for half of the usual limit.
    bool suspects_standstill() const;
    Time deadline() const;
    // Returns a note for each extension of the time limit, but only if the usual limit has passed
    // and they were needed.
    std::vector<Exemption> exemptions() const;

  private:
    void add(const char* variant, Duration time, const std::string& reason);
    Duration time_for_snapshots() const;
    void note_progress();

    const kv::Cluster& cluster_;
    Time began_;
    Duration usual_;
    Duration added_;
    Duration for_overload_;
    std::uint64_t chunk_;
    Duration time_per_chunk_;
    std::vector<Exemption> extensions_;

    bool ends_at_standstill_;
    Duration time_per_entry_;
    Time delays_end_;
    // The highest sum so far of each server's term, commit index, and applied index.
    std::array<std::uint64_t, max_nodes + 1> records_{};
    Time last_progress_ = Time::never();
    Duration for_repairs_;
};

}  // namespace whitewater::scenarios
