// The liveness phase of a run: once all faults are repaired, the cluster must recover in time.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/runner/exemption.hpp"
#include "scenarios/runner/faults/administrator.hpp"
#include "scenarios/runner/verdict.hpp"

namespace whitewater::scenarios {

// Heals the network, repairs clocks and disks, resumes paused servers, and restarts crashed ones.
// With `liveness core`, only a random quorum keeps running, and the other servers are crashed. The
// cluster must then elect a leader, complete one write per client, and converge. If there are no
// clients, a probe client writes.
//
// A server that has lost its disk may stay down, and is never in the quorum. All others must start.
// Open requests of the administrator must take effect, except with `liveness core`. Wherever the
// phase demands less than that, it notes an exemption.
class LivenessPhase {
  public:
    // Starts the phase. The outcome of operations that are still open becomes unknown. `cluster`
    // must outlive this object. REQUIRES: a majority of the servers have intact disks.
    LivenessPhase(const Setup& setup, kv::Cluster& cluster, Administrator& administrator,
                  std::uint64_t seed);

    // Shuts down removed servers if they could disrupt the cluster, and restarts those that are
    // wanted again. Call it after each event.
    void stop_removed_servers();
    // Returns true once the cluster has recovered.
    bool is_over() const;
    // The phase has failed if it is not over by this time.
    Time deadline() const;
    // Returns true if no Raft is sure to elect a leader now; see void_checks.hpp.
    bool is_excused() const;
    // Returns a finding that says what the cluster has not achieved. Call it at the deadline.
    Finding failure() const;
    // Returns how long the cluster took to recover. REQUIRES: is_over().
    Duration recovery() const { return cluster_.world().now() - began_; }
    // Returns the allowances that the cluster has got so far.
    std::vector<Exemption> exemptions() const;

  private:
    std::pair<const char*, std::string> what_is_missing() const;
    void allow(const char* variant, std::string what, std::string reason);
    void set_deadline(const Setup& setup);
    NodeSet choose_core(std::uint64_t seed);
    void prepare(const Setup& setup, std::uint64_t seed);
    void restart_stopped(NodeSet wanted);
    void start_writes(std::uint64_t seed);
    void write(std::uint32_t ordinal, Key key, std::uint64_t attempt);

    kv::Cluster& cluster_;
    Administrator& administrator_;
    bool has_pre_vote_;
    Time began_;
    Time deadline_;  // without the time to transfer snapshots
    std::uint64_t chunk_;
    Duration time_per_chunk_;
    NodeSet required_;  // the servers that must be up at the end
    NodeSet stopped_;   // by stop_removed_servers()
    NodeSet ever_stopped_;
    std::uint32_t open_writes_ = 0;
    std::vector<Exemption> exemptions_;
};

}  // namespace whitewater::scenarios
