// How long a cluster may take to recover.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/verdict/exemption.hpp"
#include "scenarios/verdict/judge.hpp"

namespace whitewater::scenarios {

// The usual limit allows for at least this many attempts of a client, which loses a whole attempt
// whenever it asks a server that stays down, or a message is lost.
inline constexpr std::int64_t attempts_in_usual_limit = 40;

// The deadline by which a cluster must have recovered, once all faults are repaired.
//
// Raft promises no time limit, so any deadline is a compromise. A short one blames a correct Raft
// that is slow. A long one makes each stall expensive, because all that time must be simulated. So
// the deadline is the start of the recovery, plus a usual limit, plus time for each known excuse.
//
// Let E, L, and S be the longest election timeout, latency, and sync, and H the heartbeat. The
// usual limit is 40 times the largest of E, 10 * (L + S), and a client's wait for one attempt. With
// the defaults (E 300 ms, L 5 ms, S 4 ms, H 50 ms, attempt 300 ms), that is 12 s. These are added:
//  - the time until the last message or sync that a fault has delayed is done;
//  - 2L + S + H (64 ms) for each whole window of entries that the shortest log lacks. The default
//    window has 16,384 entries, so this is mostly 0;
//  - 2 * (2L + H) (120 ms) for each whole chunk of the largest snapshot;
//  - one usual limit for each request of the administrator that is still open, and for each client
//    beyond the first if short sessions force the clients to take turns;
//  - one usual limit whenever the clients' own retries may have caused the delay, for as long as
//    that brings progress (RecoveryClients::relieve_cluster);
//  - with Patience::generous, four usual limits plus twice the simulated time before the recovery.
//    A Raft that triples its pause after each failure may now sleep for twice as long as it failed.
// A run gets the generous limit unless advice fails it. By default, advice fails only our own Raft.
//
// Say the faults are repaired at 10 s, with the defaults and no other excuse. Our Raft must have
// recovered by 10 + 12 = 22 s. Another Raft has until 10 + 12 + 4 * 12 + 2 * 10 = 90 s. If it needs
// more than the usual 12 s, it passes, and the result lists the extensions as exemptions.
//
// Most of a generous limit is for a Raft that may be asleep, and simulating that time makes a stall
// cost as much as dozens of other runs. But a Raft may declare that it retries soon. Its generous
// limit then also ends after a standstill. Progress means that the sum of a running server's term,
// commit index, and applied index reaches a new high. The recovery fails one usual limit after the
// last progress, if that is earlier than the deadline above. The repair of a log shows no progress,
// so 64 ms are added for each entry between the lowest commit index and the end of the longest log.
// The time for snapshots is still added, and a standstill doesn't begin before the delays end.
//
// Say such a Raft elects a leader at 11 s, and then nothing rises. The longest log has 20 entries,
// and the lowest commit index is 15. It fails at 11 + 12 + 5 * 0.064 = 23.32 s, instead of 90 s.
// If it makes progress at least every 12 s, it has until 90 s, but progress never gives it longer.
class RecoveryLimit {
  public:
    // Starts now, before the faults are repaired. `cluster` must outlive this object.
    RecoveryLimit(const Setup& setup, const kv::Cluster& cluster, Patience patience);

    Duration usual() const { return usual_; }
    // Adds the usual limit `count` times. `reason` may follow the word "because".
    void extend(const char* variant, std::size_t count, const std::string& reason);
    // Adds the usual limit once more, because the clients have asked for too much.
    void allow_for_overload() { for_overload_ = for_overload_ + usual_; }
    // Restarts the limit at the current time, with the same length, and forgets a standstill.
    void restart();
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
    Duration added_;  // the sum of `extensions_`
    Duration for_overload_;
    std::uint64_t chunk_;  // the bytes in one chunk of a snapshot
    Duration time_per_chunk_;
    std::vector<Exemption> extensions_;

    bool ends_at_standstill_;
    Duration time_per_entry_;
    Time delays_end_;
    // The highest sum so far of each server's term, commit index, and applied index.
    std::array<std::uint64_t, max_nodes + 1> records_{};
    Time last_progress_ = Time::never();
    Duration for_repairs_;  // the time that the logs may need after `last_progress_`
};

}  // namespace whitewater::scenarios
