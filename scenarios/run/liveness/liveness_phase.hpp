// The liveness phase of a run: once all faults are repaired, the cluster must recover in time.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/run/faults/administrator.hpp"
#include "scenarios/run/liveness/recovery_clients.hpp"
#include "scenarios/run/liveness/recovery_limit.hpp"
#include "scenarios/verdict/exemption.hpp"
#include "scenarios/verdict/findings/verdict.hpp"

namespace whitewater::scenarios {

// Heals the network, repairs clocks and disks, resumes paused servers, and restarts crashed ones.
// With `liveness core`, only a random majority of each configuration in use keeps running, and the
// other servers are crashed. The cluster must then elect a leader, serve a write and a read of each
// client, and converge.
//
// A server that has lost its disk may stay down, and is never in the quorum. All other members must
// start. Open requests of the administrator must take effect, except with `liveness core`. Wherever
// the phase demands less than that, the result says so.
class LivenessPhase {
  public:
    // Starts the phase. The outcome of operations that are still open becomes unknown. `cluster`
    // must outlive this object. REQUIRES: a majority of the servers have intact disks.
    LivenessPhase(const Setup& setup, kv::Cluster& cluster, Administrator& administrator,
                  Patience patience);
    // Starts the clients and restarts the time limit. Call it before tend().
    void start_clients();

    // These two are for `liveness idle`, before start_clients().
    // Returns true once a leader's members have its whole log, and no change of them is under way.
    bool is_replicated();
    // Returns a finding that says who lacks what. Call it at the deadline.
    std::optional<Finding> idle_failure() const;

    // Does what the cluster's operator and its clients would do now. Call it after each event.
    void tend();
    // Shuts down removed servers if they could disrupt the cluster, and restarts those that are
    // wanted again. tend() calls it.
    void stop_removed_servers();
    // Returns true once the cluster has recovered.
    bool is_over() const;
    // The phase has failed if it is not over by this time.
    Time deadline() const { return limit_.deadline(); }
    // Returns a finding that says what the cluster has not achieved. Call it at the deadline.
    Finding failure() const;
    // Returns how long the cluster took to recover. REQUIRES: is_over().
    Duration recovery() const { return cluster_.world().now() - began_; }
    const RecoveryClients& clients() const { return clients_; }
    // Returns the demands that the phase has relaxed so far, such as an extended time limit.
    std::vector<Exemption> exemptions() const;

  private:
    std::pair<const char*, std::string> what_is_missing() const;
    void allow(const char* variant, std::string what, std::string reason);
    NodeSet missing_members() const;
    NodeSet lagging_behind(NodeId leader) const;
    raft::Facts facts_of_elections() const;
    NodeSet choose_core();
    void widen_core();
    void prepare(const Setup& setup);

    kv::Cluster& cluster_;
    Administrator& administrator_;
    bool has_pre_vote_;
    bool is_slow_;  // a round trip and a sync can outlast an election timeout
    std::uint64_t elections_before_ = cluster_.elections();
    std::uint64_t term_before_;
    Key core_key_;
    bool has_core_ = false;  // only a majority runs
    Time began_;
    RecoveryLimit limit_;
    RecoveryClients clients_;
    NodeSet required_;  // the servers that must be up at the end, if they are members then
    NodeSet stopped_;   // servers that were shut down, or left by themselves, after their removal
    NodeSet ever_stopped_;
    std::vector<Exemption> exemptions_;
};

// Returns a liveness finding as of now. Its sentence is `problem`, and the state of each server.
Finding stall_finding(std::string id, const std::string& problem, kv::Cluster& cluster);
// Does the same for a cluster that had already recovered.
Finding relapse_finding(std::string id, const std::string& problem, kv::Cluster& cluster);

// Returns "all faults were healed by 2s". `liveness core`, a lost disk, or a removal may leave a
// server down, and `network loss` goes on. In these cases, it says so.
std::string healing_words(Time healed, const kv::Cluster& cluster);

// Returns facts that may explain why the cluster makes no progress, such as lost disks.
raft::Facts facts_of_stall(const kv::Cluster& cluster);

}  // namespace whitewater::scenarios
