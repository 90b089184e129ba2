// A server: connects consensus and the store to the machine on which they run.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "kv/replica/held_messages.hpp"
#include "kv/store/command.hpp"
#include "kv/store/store.hpp"
#include "raft/interface/consensus.hpp"
#include "raft/invariants/safety/safety.hpp"
#include "sim/base/fifo.hpp"
#include "sim/interface/process.hpp"

namespace whitewater::kv {

// Receives the events of a replica, for checkers, traces, and the conditions of scenarios.
class ReplicaListener {
  public:
    virtual ~ReplicaListener() = default;
    virtual void on_observation(const raft::Observation& observation) = 0;
    // The replica sent a message to another server. `sent` is the number of the trace event.
    virtual void on_sent(const raft::SentMessage& message, sim::Seq sent) = 0;
    // The replica, as leader, appended the client's command to its log as `entry`.
    virtual void on_proposed(NodeId node, raft::EntryId entry, const Command& command) = 0;
    // The replica applied a client's command.
    virtual void on_applied(NodeId node, raft::EntryId entry, const Command& command,
                            Store::Taken taken) = 0;
    // The replica answers a read without a log entry. It has applied the log up to `applied`.
    virtual void on_read_served(NodeId node, OperationId op, raft::Index applied) = 0;
    // The replica starts an election at `due` on its clock if it hears nothing until then. Called
    // after the observations of each step. never(): no election timer is running, or it is unknown.
    virtual void on_election_due(NodeId node, LocalTime due) = 0;
    // The lease of the replica now ends at another time on its clock, or it has none.
    virtual void on_lease(NodeId, std::optional<LocalTime>) {}
    // The replica has written its store as this many bytes.
    virtual void on_snapshot(std::uint64_t) {}
    // The process has ended, because of a crash or at the end of the run.
    virtual void on_stopped(NodeId node) = 0;
    // The server has left the cluster, so its process ends next.
    virtual void on_left(NodeId) {}
    // The server has seen all first members join the cluster.
    virtual void on_formed(NodeId) {}
    // A thread of its consensus sleeps for this long.
    virtual void on_stall(NodeId, Duration) {}
    virtual void on_notice(const raft::Notice&) {}
    virtual void on_observed(const raft::SequenceItem&) {}
    // A message from another server has reached the replica, which handles it next.
    virtual void on_received(NodeId /*node*/, NodeId /*from*/) {}
    // Follows on_read_served().
    virtual void on_read_index(const raft::ServedRead&) {}

    // Only somebody who sees the whole cluster can answer these.
    virtual raft::Index last_acknowledged() const { return {}; }  // to any client
    virtual sim::Seq last_event() { return 0; }
    virtual const raft::SafetyChecker* checker() const { return nullptr; }
    virtual std::any* run_memo() { return nullptr; }
};

class Connections;

struct ReplicaSettings {
    raft::ReadMode reads = raft::ReadMode::index;
    std::uint64_t session_expiry = 0;  // see Store
    // True: it loads each snapshot that it takes, so the checkers notice a wrong one even if nobody
    // else loads it. That takes longer than the snapshot itself.
    bool reloads_snapshots = true;
    std::uint64_t sector = 512;          // see raft::DiskImage
    Connections* connections = nullptr;  // not null: consensus has its own state machine
    ApplicationFactory application{};    // may be empty
};

// Enforces the rule on which durability depends, "persist before you send": a message leaves only
// once the write that it names is durable.
class Replica : public sim::Process, private raft::StateMachine {
  public:
    // `machine` and `listener` must outlive the replica.
    Replica(sim::Machine& machine, std::unique_ptr<raft::Consensus> consensus,
            ReplicaListener& listener, ReplicaSettings settings);
    ~Replica() override;

    void start() override;
    void receive(NodeId from, ByteView bytes) override;
    void timer_fired() override;
    void synced(std::uint8_t file, sim::Ticket ticket, sim::SyncResult result) override;
    bool verifies_messages_from(NodeId from) const override;
    bool shut_down() override;
    void stream_failed(NodeId peer, FailedStream stream) override;

    // Lets consensus replace the log that was applied so far by a snapshot of the store.
    void take_snapshot();
    // Passes an input to consensus, and executes its effects. Administrators call this, too.
    void step(const raft::Input& input);

    const Store& store() const { return store_; }
    raft::Index applied() const { return applied_; }
    const raft::Consensus& consensus() const { return *consensus_; }

  private:
    // The reason of a failed write, which the next sync reports.
    enum class WriteError : std::uint8_t { none, io, disk_full };
    // A client, and the attempt for which it wants an answer.
    struct Asker {
        NodeId client;
        OperationId op;
        std::uint32_t attempt = 0;
        // These are as in the command.
        OperationKind kind{};
        std::uint64_t sequence = 0;
        std::uint32_t session = 0;
    };
    // A command in this leader's log. Its client waits for the answer.
    struct Pending {
        raft::EntryId entry;
        Asker asker;
    };
    // A command that was proposed, but consensus didn't say where in the log it is.
    struct Unplaced {
        raft::ProposalId id;
        Asker asker;
    };
    // A read without a log entry. Its client waits for the answer.
    struct Reading {
        raft::ReadId id;
        Asker asker;
        std::string question;  // a key, or an encoded transaction
        bool is_transaction = false;
        bool is_answered = false;    // by consensus
        raft::Index at{};            // serve the read once this index is applied
        raft::Index acknowledged{};  // the last write that a client knew of when the read arrived
        sim::Seq arrived = 0;        // see raft::ServedRead
    };
    // Committed entries that wait for a slow state machine.
    struct LateBatch {
        raft::Index last;
        LocalTime due;
    };

    Duration delay() const override { return machine_.apply_delay(); }
    bool fails(StateMachineCall call) const override { return machine_.fails(call); }
    bool is_committed(raft::EntryId entry) const override;
    raft::Index first_entries() const override;
    OwnDisk own_disk() const override { return machine_.own_disk(); }
    std::any* run_memo() const override { return listener_.run_memo(); }
    State state_after(const std::optional<raft::Restore>& restore,
                      const std::vector<raft::Committed>& entries) const override;
    std::unique_ptr<Application> new_application() const;
    Store store_in(ByteView snapshot, std::unique_ptr<Application> application) const;
    void execute_effects();
    void execute_portion();
    void report_stalls_and_notices();
    void write_files();
    void report_membership();
    void write_failed(const raft::FileWrite& write);
    void record_notes();
    void restore(const raft::Restore& snapshot);
    void transmit();
    void transmit_one(const raft::Outgoing& message, ByteView bytes);
    void serve(NodeId client, const Command& command, ByteView bytes);
    void note_proposal(const Asker& asker, const Command& command);
    void report_placed();
    void apply_committed();
    void settle_as_told();
    raft::Index last_due_entry();
    void apply(const raft::Committed& committed);
    void await(raft::EntryId entry, const Asker& asker);
    void settle_pending(raft::EntryId applied, const Store::Result* result);
    void settle_by_sessions();
    void answer_with(const Store::Result& result, const Asker& asker);
    void place(const Command& command, raft::EntryId entry);
    void refuse_unplaced();
    void take_read_answers();
    void serve_reads();
    void refuse(const Asker& asker, NodeId leader, ReplyStatus status = ReplyStatus::refused);
    void answer(NodeId client, const Reply& reply, OperationKind kind = OperationKind::get);
    void pass_to_own_state(const Command& command);
    void pass_on_from_own_state();

    sim::Machine& machine_;
    std::unique_ptr<raft::Consensus> consensus_;
    ReplicaListener& listener_;
    ReplicaSettings settings_;
    Store store_;
    raft::Index applied_;
    std::optional<LateBatch> late_;
    raft::Index snapshot_;  // the last one that it has offered to consensus
    std::optional<LocalTime> lease_end_;
    raft::Effects effects_;
    HeldMessages held_;
    sim::DetailList content_;  // of the latest message
    Fifo<Pending> pending_;    // by increasing index
    std::vector<Unplaced> unplaced_;
    std::uint64_t proposals_ = 0;
    Fifo<Reading> readings_;          // by increasing ID; the first one isn't answered
    std::vector<Reading> confirmed_;  // answered with an index that may not be applied yet
    std::uint64_t reads_asked_ = 0;
    Bytes scratch_;
    std::string notes_;  // lines that consensus has logged, and no event has taken yet
    WriteError write_error_{};
};

}  // namespace whitewater::kv
