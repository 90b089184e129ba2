// A load: clients that issue operations with random kinds and keys, one after another.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "sim/base/prng.hpp"
#include "sim/base/ratio.hpp"

namespace whitewater::kv {

struct WorkloadSettings {
    struct Share {
        OperationKind kind{};
        Ratio share;
    };
    Key key{0};  // of all random draws; made from the seed and the text of the clause
    std::vector<std::uint32_t> clients;       // ordinals
    std::vector<Share> mix;                   // the shares add up to 100%
    std::uint64_t keys = 1;                   // see key_name()
    Duration think_min, think_max;            // think time between an answer and the next operation
    NodeId via;                               // nobody: find the leader
    std::optional<Duration> lasting;          // nullopt: until stop()
    std::optional<std::uint64_t> operations;  // of all clients together; nullopt: no limit
    std::string tag;                   // a prefix that keeps the values of different loads apart
    std::function<void()> on_failure;  // called if the first operation to end has no answer
};

// A closed loop: each client issues its next operation one think time after the last one ended.
// Every written value is unique. An operation's ID and random draws depend only on the clause, the
// client, and the number of operations that the client issued before.
class Workload : public sim::Actor {
  public:
    // Starts the load at once. `cluster` must outlive it.
    Workload(Cluster& cluster, WorkloadSettings settings);
    ~Workload() override;
    Workload(const Workload&) = delete;

    // Stops issuing operations. Operations in progress continue.
    void stop() { is_stopped_ = true; }
    // Returns true if no more operations will be issued.
    bool is_over() const;
    // It is over at this time at the latest. If it is over earlier, it ends the cluster's stretch.
    Time ends() const { return ends_; }
    // Returns true if the load is over and its last operation has ended.
    bool is_done() const;
    std::uint64_t issued() const { return issued_; }
    // These count operations that have ended. All others got no answer, or not yet.
    std::uint64_t answered() const { return answered_; }
    std::uint64_t mismatched() const { return mismatched_; }  // answered, but the cas failed
    std::uint64_t refused() const { return refused_; }

    void act(std::uint64_t client) override;

  private:
    struct Worker {
        std::uint32_t client = 0;
        std::uint64_t count = 0;  // operations issued
        bool is_waiting = false;  // for an answer
        std::string last_read;    // the value it last saw, which its next cas expects
    };

    void issue(Worker& worker);
    void think(Worker& worker);
    OperationKind draw_kind(Key key) const;
    Request request(const Worker& worker, OperationKind kind, Key key) const;
    void note_answer(Worker& worker, OperationKind kind, const OperationResult& result);

    Cluster& cluster_;
    WorkloadSettings settings_;
    Key think_;
    Key operation_;
    std::vector<Worker> workers_;
    Time ends_ = Time::never();
    bool is_stopped_ = false;
    std::uint64_t issued_ = 0;
    std::uint64_t ended_ = 0;
    std::uint64_t answered_ = 0;
    std::uint64_t mismatched_ = 0;
    std::uint64_t refused_ = 0;
};

// Returns the name of a load's key: "x", "y", "z", "k4", "k5" and so on. `ordinal` starts at 1.
std::string key_name(std::uint64_t ordinal);

}  // namespace whitewater::kv
