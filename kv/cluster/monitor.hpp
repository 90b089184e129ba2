// Follows all that the servers and clients of a cluster report.
#pragma once

#include <any>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "kv/client/client.hpp"
#include "kv/cluster/observers/membership.hpp"
#include "kv/cluster/observers/operation_tracker.hpp"
#include "kv/cluster/observers/server_view.hpp"
#include "kv/cluster/observers/trace_emitter.hpp"
#include "kv/replica/replica.hpp"
#include "raft/invariants/safety/safety.hpp"
#include "sim/world/world.hpp"

namespace whitewater::kv {

// Hears what servers and clients report, without the cost of a trace.
class ClusterObserver {
  public:
    virtual ~ClusterObserver() = default;
    virtual void on_observation(const raft::Observation& said) = 0;
    virtual void on_result(OperationId op, const OperationResult& result, Time now) = 0;
};

// The state of a cluster, as the reports so far describe it.
struct ClusterState {
    // Counts the changes of servers and clients that a condition could notice. Conditions about
    // messages and fired faults can change without it.
    std::uint64_t changes = 0;

    // The sets repeat what `servers` says, because conditions ask after each event.
    ServerViews servers{};
    NodeSet up{}, leaders{};
    Membership membership;

    // These change with each election.
    std::uint64_t elections = 0;
    NodeId last_elected{};
    Time elected_at{};
    NodeSet former_leader{};  // the last other server that was elected; empty if none was
    raft::Term last_led{};    // the highest term that had a leader
    Time unsettled_at{};      // by an election or a committed configuration

    // These sum up the reports of all servers.
    raft::EntryId last_proposal{};       // that a leader has appended
    std::uint64_t largest_snapshot = 0;  // in bytes
    bool has_pre_votes = false;          // some server has asked for them
    NodeSet formed{};  // those that have said that the cluster has formed; only some guests do
    std::vector<raft::Notice> notices{};  // the first few different ones of each kind
    std::any memo{};                      // see ReplicaListener::run_memo()
};

struct ClusterSettings;

// Passes each report on to the trace, the state, and the checkers, in this order.
class Monitor final : public ReplicaListener, public ClientListener {
  public:
    // The few reports to which the cluster must react.
    struct Hooks {
        std::function<void(NodeId)> stopped;  // the server's process has ended
        std::function<void(NodeId)> left;     // the server has left the cluster
        std::function<void(const raft::Configuration&)> committed;
        std::function<void()> found_violation;
    };

    Monitor(const ClusterSettings& settings, sim::World& world, Hooks hooks);

    const ClusterState& seen() const { return seen_; }
    OperationTracker& operations() { return operations_; }
    const OperationTracker& operations() const { return operations_; }
    raft::SafetyChecker& safety() { return safety_; }
    const raft::SafetyChecker& safety() const { return safety_; }
    TraceEmitter& emitter() { return emitter_; }

    // Calls `actor` after each election and each committed configuration. May be null.
    void notify(sim::Actor* actor) { notified_ = actor; }
    // Calls `look` just before a leader steps down at the instant of its election. Both may happen
    // in one event, so that nobody who looks between events would see it lead.
    void on_brief_leader(std::function<void()> look) { look_at_brief_leader_ = std::move(look); }

    // These report what no server or client can.
    void note_change() { ++seen_.changes; }
    void report_replaced(NodeId node);
    void report_converged(NodeSet servers);
    // A new cluster begins with the log of `survivor` up to `kept`. The client `reader` reads it.
    void report_forced(NodeId survivor, raft::Index kept, NodeId reader);
    // The run is over. Processes now end without a crash, and nothing is recorded any more.
    void report_end() { has_ended_ = true; }

    void on_observation(const raft::Observation& observation) override;
    void on_sent(const raft::SentMessage& message, sim::Seq sent) override;
    void on_proposed(NodeId node, raft::EntryId entry, const Command& command) override;
    void on_applied(NodeId node, raft::EntryId entry, const Command& command,
                    Store::Taken taken) override;
    void on_read_served(NodeId node, OperationId op, raft::Index applied) override;
    void on_received(NodeId node, NodeId from) override;
    void on_read_index(const raft::ServedRead& read) override;
    raft::Index last_acknowledged() const override { return last_acknowledged_; }
    sim::Seq last_event() override { return timeline_.recorder.last(); }
    const raft::SafetyChecker* checker() const override { return &safety_; }
    void on_election_due(NodeId node, LocalTime due) override;
    void on_lease(NodeId node, std::optional<LocalTime> end) override;
    void on_snapshot(std::uint64_t size) override;
    void on_stopped(NodeId node) override;
    void on_left(NodeId node) override { hooks_.left(node); }
    void on_formed(NodeId node) override { seen_.formed.insert(node); }
    void on_stall(NodeId node, Duration duration) override { emitter_.emit_stall(node, duration); }
    void on_notice(const raft::Notice& notice) override;
    void on_observed(const raft::SequenceItem& item) override;
    std::any* run_memo() override { return &seen_.memo; }
    void on_invoke(NodeId client, const Task& task) override;
    void on_result(NodeId client, const Task& task, const OperationResult& result) override;

  private:
    struct Lease {
        LocalTime end;
        Time reported;
    };

    bool ends_brief_leadership(const raft::Observation& said) const;
    void look_before(const raft::Observation& said);
    void follow_with_facts(const raft::Observation& said);
    void follow_leaders_and_members(const raft::Observation& said);
    void note_role_of(NodeId node);
    void members_changed();
    void report_new_violations();
    void report_lease(NodeId node, Time end);
    void report_moved_leases();
    Time first_commit_after(raft::Index index) const;

    sim::World& world_;
    sim::Timeline& timeline_;  // of `world_`, which nearly every report needs
    bool has_ended_ = false;

    // Each report goes to these.
    TraceEmitter emitter_;
    ClusterState seen_;
    OperationTracker operations_;
    raft::SafetyChecker safety_;
    std::size_t violations_reported_ = 0;  // those of `safety_` that the trace has

    // These want to hear of some reports.
    Hooks hooks_;
    ClusterObserver* observer_;
    sim::Actor* notified_ = nullptr;
    std::function<void()> look_at_brief_leader_;

    // Later reports are compared with these.
    std::map<NodeId, Lease> leases_;
    raft::Index last_acknowledged_;
    // When some server first reported each commit index; only if they have their own state.
    std::vector<std::pair<raft::Index, Time>> commit_times_;
    bool has_own_state_;
};

}  // namespace whitewater::kv
