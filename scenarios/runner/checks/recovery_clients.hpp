// The operations with which the clients show that a cluster serves again.
#pragma once

#include <cstdint>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/runner/checks/recovery_limit.hpp"

namespace whitewater::scenarios {

// Each client writes and then reads. If either fails, it starts over with a write, because a new
// leader may refuse reads until it has committed an entry of its own (§6.4).
class RecoveryClients {
  public:
    // Adds a client if there is none. A read counts as failed after `read_timeout`. `cluster` must
    // outlive this object.
    RecoveryClients(kv::Cluster& cluster, std::uint64_t seed, Duration read_timeout,
                    Patience patience);
    RecoveryClients(const RecoveryClients&) = delete;

    void start();
    // Lets the first client write and read once more. REQUIRES: are_done().
    void write_again();

    bool are_done() const;
    // Returns true if all clients that still try have had a write answered.
    bool lack_only_reads() const;
    // Returns true if the initial read is still unanswered. Only a guest with its own state machine
    // gets one, before all writes.
    bool lack_first_read() const { return !has_read_first_; }
    // Returns 1, or the number of clients if they have to take turns.
    std::size_t turns() const { return takes_turns_ ? workers_.size() : 1; }

  private:
    struct Worker {
        std::uint32_t ordinal = 0;
        std::uint64_t attempt = 0;  // 0: it hasn't begun
        bool has_written = false;
        bool is_done = false;
        std::int64_t restraint = 1;  // its patience, because of the leader's backlog
    };

    void read_first(Worker& worker, std::uint64_t attempt);
    void write(Worker& worker);
    void submit(Worker& worker, kv::Request request);
    void finish(Worker& worker);
    bool is_overloaded() const;
    std::int64_t patience_of(const Worker& worker) const;

    kv::Cluster& cluster_;
    std::uint64_t seed_;
    Duration read_timeout_;
    Patience patience_;
    std::vector<Worker> workers_;
    bool takes_turns_ = false;
    bool has_read_first_ = true;
};

}  // namespace whitewater::scenarios
