// Runs kv::Replica, the same one as in the simulator, on a real machine.
#pragma once

#include <cstdint>

#include "kv/cluster/observers/server_view.hpp"
#include "kv/cluster/observers/trace_emitter.hpp"
#include "kv/replica/replica.hpp"
#include "tools/server/config/config.hpp"
#include "tools/server/disk/starts.hpp"
#include "tools/server/machine/real_machine.hpp"
#include "tools/server/report/metrics.hpp"

namespace whitewater::server {

// Decides when a real server takes a snapshot. It does nothing else in that time, so timing
// matters.

// A snapshot is due after `snapshot-every` entries, or earlier if they take much memory. But a
// large store waits until the log is twice as large as the store itself (§5.1.3). Each server waits
// a little longer than the one before, so that a majority goes on working.
class SnapshotSchedule {
  public:
    static constexpr std::uint64_t large_log = 64U << 20U;
    static constexpr std::uint64_t large_store = 4U << 20U;

    SnapshotSchedule(const Config& config, NodeId self)
        : every_(config.snapshot_every),
          percent_(100 + (self.value - 1) * 50 / config.members().size()) {}

    void applied(std::uint64_t bytes) {
        ++entries_;
        bytes_ += bytes + 100;  // about what the log adds to an entry
    }
    void restart() { entries_ = bytes_ = 0; }

    bool is_due(std::uint64_t store_size) const {
        const std::uint64_t bytes = bytes_ * 100 / percent_;
        if (store_size >= large_store && bytes < 2 * store_size) return false;
        return entries_ * 100 / percent_ >= every_ || bytes >= large_log;
    }

  private:
    std::uint64_t every_;
    std::uint64_t percent_;
    std::uint64_t entries_ = 0;  // since the last snapshot
    std::uint64_t bytes_ = 0;
};

// If the disk fails or is full, the replica halts. It starts again once the disk takes writes.
class Member final : private kv::ReplicaListener {
  public:
    struct Handlers {
        // The event loop calls this soon after the replica has learned of another leader.
        std::function<void(NodeId leader)> leader_changed;
        // Called before the replica sends or answers anything that relies on this progress.
        std::function<void(AcknowledgedProgress)> promised;
    };

    Member(const Host& host, const Config& config, DataDirectory& directory, Handlers handlers);

    // Throws Refusal if the data is damaged, and std::system_error if it can't be read.
    void start();
    void deliver(const Envelope& envelope, ByteView bytes) { machine_.deliver(envelope, bytes); }
    // Asks the replica to let the most advanced one of these servers lead (§3.10). Returns false if
    // it doesn't lead, or if there is none.
    bool hand_over(NodeSet candidates);

    NodeId id() const { return machine_.id(); }
    const kv::ServerState& state() const { return view_; }
    // Returns null while the replica is halted.
    const kv::Store* store() const { return view_.is_up ? &replica_->store() : nullptr; }
    const std::string& halt_reason() const { return halt_reason_; }
    void report(Metrics& metrics) const;

  private:
    void halted(const std::string& why);
    void try_to_restart();
    void compact();
    void pass_on_promise(const raft::Observation& said) const;

    void on_observation(const raft::Observation& said) override;
    void on_sent(const raft::SentMessage&, sim::Seq) override {}
    void on_proposed(NodeId node, raft::EntryId entry, const kv::Command& command) override;
    void on_applied(NodeId, raft::EntryId, const kv::Command& command, kv::Store::Taken) override;
    void on_read_served(NodeId node, OperationId op, raft::Index applied) override;
    void on_election_due(NodeId node, LocalTime due) override;
    void on_snapshot(std::uint64_t size) override;
    void on_stopped(NodeId) override { view_.went_down(); }

    const Host& host_;
    const Config& config_;
    DataDirectory& directory_;
    Handlers handlers_;
    kv::TraceEmitter emitter_{host_.tracer.timeline()};
    kv::ServerView view_;
    LocalTime election_due_;
    std::map<NodeId, raft::Index> matches_;  // of the followers, while it leads
    std::uint64_t snapshots_ = 0;
    std::uint64_t leaders_ = 0;
    std::string halt_reason_;
    Timer restart_{host_.loop, [this] { try_to_restart(); }};
    SnapshotSchedule schedule_{config_, directory_.manifest().server};
    std::optional<LocalTime> snapshot_due_;
    Timer compact_{host_.loop, [this] { compact(); }};
    kv::Replica* replica_ = nullptr;
    // It is last, because its replica reports to the members above.
    RealMachine machine_{host_, directory_.manifest().server,
                         [this](const std::string& why) { halted(why); }};
};

}  // namespace whitewater::server
