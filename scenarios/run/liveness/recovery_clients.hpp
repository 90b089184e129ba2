// The operations with which the clients show that a cluster serves again.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/run/liveness/recovery_limit.hpp"

namespace whitewater::scenarios {

// Each client writes and then reads. If either fails, it starts over with a write, because a new
// leader may refuse reads until it has committed an entry of its own (§6.4).
class RecoveryClients {
  public:
    // Adds a client if there is none. A read counts as failed after `read_timeout`. `cluster` must
    // outlive this object.
    RecoveryClients(kv::Cluster& cluster, Duration read_timeout, Patience patience)
        : cluster_(cluster), read_timeout_(read_timeout), patience_(patience) {}
    RecoveryClients(const RecoveryClients&) = delete;

    void start();
    // Lets the first client write and read once more. REQUIRES: are_done().
    void write_again() { write(workers_.front()); }
    // Notes when the cluster has last committed an entry. Call it after each event.
    void watch_commits();
    // Returns true if the clients themselves may be why the cluster has missed its deadline. They
    // then ask as little as they can, and the cluster must get the `usual` time once more.
    bool relieve_cluster(Duration usual);
    // Ends the long waits of clients that have slowed down. Until the next commit, their timeouts
    // fit the `usual` limit. REQUIRES: !lack_first_read().
    void hurry(Duration usual);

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
        std::uint64_t attempt = 0;
        bool has_written = false;
        bool is_done = false;
        bool was_served = false;  // unlike `is_done`, this outlasts write_again()
        bool awaits_turn = true;
        std::int64_t restraint = 1;  // its patience, because of the leader's backlog
    };

    // The state since the clients have begun to relieve the cluster.
    struct Relief {
        Duration usual;
        raft::Index drained;         // with this commit index, their backlog must be gone
        std::uint64_t progress = 0;  // at the last deadline
    };

    void read_first(Worker& worker, std::uint64_t attempt);
    void write(Worker& worker);
    void submit(Worker& worker, kv::Request request);
    void finish(Worker& worker);
    void start_next_turn();
    std::uint64_t backlog() const;
    std::uint64_t progress() const;
    bool is_overloaded() const;
    std::int64_t patience_of(const Worker& worker) const;

    kv::Cluster& cluster_;
    Key key_{cluster_.settings().seed};
    Duration read_timeout_;
    Patience patience_;
    std::vector<Worker> workers_;
    bool takes_turns_ = false;
    bool has_read_first_ = true;
    raft::Index committed_;
    Time last_commit_;
    std::optional<Relief> relief_;
    std::optional<Duration> hurry_;  // the usual limit, while the clients hurry
};

}  // namespace whitewater::scenarios
