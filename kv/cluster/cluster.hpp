// The simulated cluster that a scenario runs: servers, clients, and the checkers that watch them.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "kv/client/client.hpp"
#include "kv/cluster/observers/membership.hpp"
#include "kv/cluster/observers/operation_tracker.hpp"
#include "kv/cluster/observers/server_view.hpp"
#include "kv/cluster/observers/trace_emitter.hpp"
#include "kv/replica/replica.hpp"
#include "raft/invariants/safety/safety.hpp"
#include "raft/storage/saved_files.hpp"
#include "sim/base/check_failure.hpp"
#include "sim/world/world.hpp"

namespace whitewater::kv {

// Creates the consensus of one server: our Raft or any other implementation of the interface.
using ConsensusFactory =
    std::function<std::unique_ptr<raft::Consensus>(const raft::Settings& settings)>;
std::unique_ptr<raft::Consensus> our_raft(const raft::Settings& settings);

// Hears what servers and clients report, without the cost of a trace.
class ClusterObserver {
  public:
    virtual ~ClusterObserver() = default;
    virtual void on_observation(const raft::Observation& said) = 0;
    virtual void on_result(OperationId op, const OperationResult& result, Time now) = 0;
};

struct ClusterSettings {
    std::uint32_t nodes = 5;     // voters n1.., 1..63
    std::uint32_t learners = 0;  // numbered after the voters
    std::uint32_t spares = 0;    // numbered after the learners
    std::uint32_t clients = 1;   // c1.., 0..63
    std::uint64_t seed = 1;
    std::uint64_t session_expiry = 0;  // see Store
    raft::Settings raft;               // the servers and `seed` are filled in
    ClientSettings client;             // `seed` and `servers` are filled in
    sim::WorldSettings world;          // `seed`, `message_kinds`, and `rot_targets` are filled in
    ConsensusFactory consensus = our_raft;
    bool can_replace = true;     // the consensus obeys raft::Settings::joins_after
    bool obeys_pre_vote = true;  // it is known to use pre-vote if raft::Settings::pre_vote is on
    // The files that servers find when they start for the first time. Only our own Raft reads them.
    std::map<NodeId, raft::SavedFiles> disks;
    std::set<std::string> known;                    // signatures of violations to ignore
    sim::Sink* trace = nullptr;                     // may be null; must outlive the cluster
    raft::Gravity fail_on = raft::Gravity::advice;  // lighter violations are only advice
    raft::QuorumSizes quorums{};
    raft::Traits traits{};
    ClusterObserver* observer = nullptr;  // may be null; must outlive the cluster
    ApplicationFactory application{};     // may be empty
};

class ForcedCluster;

class Cluster final : public ReplicaListener, public ClientListener {
  public:
    explicit Cluster(const ClusterSettings& settings);
    ~Cluster() override;
    Cluster(const Cluster&) = delete;

    sim::World& world() { return world_; }
    const sim::World& world() const { return world_; }

    // Executes the world's next event, and notes failures. Goes on up to the horizon, unless a
    // check has found something, a server has departed, or somebody has called end_stretch().
    void step(const sim::Horizon& horizon = {});
    void end_stretch() { horizon_ = {}; }
    // Calls `act`, which may start or stop servers. If a CHECK or the consensus of a server fails,
    // notes that.
    template <class Act>
    void note_failures(Act act) {
        try {
            act();
        } catch (const CheckFailure& failure) {
            failed_check_ = failure;
        } catch (const raft::ConsensusFailure& failure) {
            failed_consensus_ = failure;
        }
    }
    // Returns the CHECK that failed, if one did. Then the run is over.
    const std::optional<CheckFailure>& failed_check() const { return failed_check_; }
    // Returns how the consensus of a server failed, if it did. Then the run is over, too.
    const std::optional<raft::ConsensusFailure>& failed_consensus() const {
        return failed_consensus_;
    }

    // Counts the changes of servers and clients that a condition could notice. Conditions about
    // messages and fired faults can change without it.
    std::uint64_t changes() const { return changes_; }

    // -- Administration ---------------------------------------------------------------------------
    // REQUIRES for these two: the server is up, and it isn't paused.
    void take_snapshot(NodeId node);
    void ask(NodeId node, const raft::Input& request);
    // Tells the checkers what the administrator is about to ask for.
    void requested(const raft::MemberRequest& request) {
        ever_wanted_ = ever_wanted_ | request.voters | request.learners;
        safety_.requested(request);
    }
    // Returns why no new cluster can be forced from this server now, such as "it is no voter", or
    // null.
    const char* obstacle_to_force(NodeId survivor) const;
    // Gives up all other members for good, and begins a new cluster. REQUIRES: there is no
    // obstacle.
    void force_from(NodeId survivor);
    // Returns true until that cluster has shown its state. No client or request reaches it before.
    bool is_being_forced() const;
    // Starts an empty server with the ID of one that has lost its disk, unless some leader could
    // still count on the old one. Returns false if waiting may not help, which needs a consensus
    // without `can_replace`.
    bool replace(NodeId node);
    // Returns the settings that the server gets from its next start on.
    raft::Settings& next_start_of(NodeId node) { return next_starts_.at(node); }
    // Calls `actor` after each election and each committed configuration. May be null.
    void notify(sim::Actor* actor) { notified_ = actor; }
    // Calls `look` just before a leader steps down at the instant of its election. Both may happen
    // in one event, so that nobody who looks between events would see it lead.
    void on_brief_leader(std::function<void()> look) { look_at_brief_leader_ = std::move(look); }
    const ClusterSettings& settings() const { return settings_; }

    // -- Clients ----------------------------------------------------------------------------------
    // `ordinal` is 1 for c1.
    void submit(std::uint32_t ordinal, Task task);
    bool is_idle(std::uint32_t ordinal) const;
    // Gives up all operations in progress, so their outcomes stay unknown, and discards queued
    // ones.
    void abandon_operations();
    // Marks all later operations as those that Whitewater adds in the liveness phase.
    void begin_final_operations() { operations_.begin_final_operations(); }
    // Adds one client for the liveness phase and returns its ordinal. Call it at most once.
    std::uint32_t add_probe_client();

    // -- Queries of conditions --------------------------------------------------------------------
    NodeSet servers() const { return servers_; }  // members or not, but no lost ones
    NodeSet with_old_version() const { return with_old_version_; }  // at their latest start
    const Membership& membership() const { return membership_; }
    // Returns the latest committed configuration.
    const raft::Configuration& configuration() const {
        return membership_.committed().configuration;
    }
    NodeSet running_members() const { return up() & configuration().members(); }
    NodeSet clients() const { return clients_; }
    NodeSet up() const { return up_ & servers_; }
    // Returns the servers that are down because they have left the cluster.
    NodeSet departed() const { return departed_; }
    // Returns the servers that have said that the cluster has formed. Only some guests do.
    NodeSet formed() const { return formed_; }
    const ServerView& view(NodeId node) const { return views_[node]; }
    bool is_leader(NodeId node) const { return leaders_.contains(node); }
    // Returns the server in `among` that leads the highest term, by its own belief; nullopt if none
    // is up and believes that it leads.
    std::optional<NodeId> leader(NodeSet among) const;
    std::uint32_t leader_count() const { return (leaders_ & servers_).size(); }
    // Returns the last other server that was elected before the latest one; empty if none was.
    NodeSet former_leader() const { return former_leader_; }
    bool log_holds(NodeId node, std::string_view value) const;
    // Returns true if `node` knows that an entry with this value is committed.
    bool has_committed(NodeId node, std::string_view value) const;
    // Returns null while the node is down.
    const Store* store(NodeId node) const;
    // REQUIRES: the node is up.
    const raft::Consensus& consensus(NodeId node) const {
        return replicas_[node.value]->consensus();
    }
    // Returns true if the leader has appended nothing, an election timeout after it won. It can't
    // commit anything then (§3.6.2), or remove what a follower has beyond the end of its log.
    bool has_idle_leader() const;
    // Returns the leader, unless it is still changing the members or may be about to hand over. A
    // learner that was elected doesn't have to.
    std::optional<NodeId> lasting_leader() const;
    // Returns the running members that the leader has to bring up to date.
    NodeSet converging_members() const;
    // Returns true if there is one leader, and all running members have the same term, log, and
    // state and have applied everything. An idle leader only has to pass on its log, and what it
    // has applied.
    bool is_converged() const;
    bool is_converged_except(NodeSet excused) const;
    // Returns true if some server has asked for pre-votes.
    bool has_seen_pre_vote() const { return has_seen_pre_vote_; }

    // -- The record of the run --------------------------------------------------------------------
    const OperationTracker& operations() const { return operations_; }
    const raft::SafetyChecker& safety() const { return safety_; }
    TraceEmitter& emitter() { return emitter_; }
    // Returns the first broken property; null if there is none.
    const raft::Violation* first_property() const { return safety_.findings().first_property(); }
    // Runs the final durability check. REQUIRES: is_converged().
    void check_converged();
    std::uint64_t largest_snapshot() const { return largest_snapshot_; }  // in bytes, so far
    std::uint64_t elections() const { return elections_; }
    raft::EntryId last_proposal() const { return last_proposal_; }  // that a leader has appended
    // Returns the first few different ones of each kind.
    const std::vector<raft::Notice>& notices() const { return notices_; }
    // Returns what the servers have stored with ReplicaListener::run_memo().
    const std::any& memo() const { return run_memo_; }

    void on_observation(const raft::Observation& observation) override;
    void on_sent(const raft::SentMessage& message, sim::Seq sent) override;
    void on_proposed(NodeId node, raft::EntryId entry, const Command& command) override;
    void on_applied(NodeId node, raft::EntryId entry, const Command& command,
                    Store::Taken taken) override;
    void on_read_served(NodeId node, OperationId op, raft::Index applied) override;
    void on_received(NodeId node, NodeId from) override;
    void on_read_index(const raft::ServedRead& read) override;
    raft::Index last_acknowledged() const override { return last_acknowledged_; }
    sim::Seq last_event() override { return world_.recorder().last(); }
    const raft::SafetyChecker* checker() const override { return &safety_; }
    void on_election_due(NodeId node, LocalTime due) override;
    void on_lease(NodeId node, std::optional<LocalTime> end) override;
    void on_snapshot(std::uint64_t size) override;
    void on_stopped(NodeId node) override;
    void on_left(NodeId node) override;
    void on_formed(NodeId node) override { formed_.insert(node); }
    void on_stall(NodeId node, Duration duration) override { emitter_.emit_stall(node, duration); }
    void on_notice(const raft::Notice& notice) override;
    void on_observed(const raft::SequenceItem& item) override;
    std::any* run_memo() override { return &run_memo_; }
    void on_invoke(NodeId client, const Task& task) override;
    void on_result(NodeId client, const Task& task, const OperationResult& result) override;

  private:
    friend class ForcedCluster;

    struct Lease {
        LocalTime end;
        Time reported;
    };

    void report_lease(NodeId node, Time end);
    void report_moved_leases();
    bool has_settled() const;
    bool ends_brief_leadership(const raft::Observation& said) const;
    void look_before(const raft::Observation& said);
    void follow_with_facts(const raft::Observation& said);
    void follow_leaders_and_members(const raft::Observation& said);
    void note_role_of(NodeId node);
    void members_changed();
    void report_replaced(NodeId node);
    void note_start(const raft::Settings& start);
    void add_server(NodeId id);
    void add_client(NodeId id);
    void report_new_violations();

    ClusterSettings settings_;
    NodeSet servers_;
    NodeSet clients_;
    NodeSet up_, leaders_;  // as in `views_`; conditions ask after each event
    NodeSet departed_;
    NodeSet formed_;
    ServerViews views_;
    Membership membership_;
    std::map<NodeId, raft::EntryId> joins_after_;  // of servers that replace others
    std::map<NodeId, raft::Settings> next_starts_;
    NodeSet with_old_version_;
    std::map<NodeId, Lease> leases_;
    raft::EntryId last_proposal_;
    raft::Index last_acknowledged_;
    NodeId last_elected_;
    NodeSet former_leader_;
    raft::Term last_led_;  // the highest term that had a leader
    Time unsettled_at_;    // by an election or a committed configuration
    bool has_seen_pre_vote_ = false;
    sim::Actor* notified_ = nullptr;
    std::function<void()> look_at_brief_leader_;
    Time elected_at_;                 // of `last_elected_`
    std::vector<Replica*> replicas_;  // by NodeId; null while down
    std::vector<Client*> client_of_;  // by NodeId
    OperationTracker operations_;
    raft::SafetyChecker safety_;
    std::uint64_t changes_ = 0;
    std::uint64_t largest_snapshot_ = 0;
    std::uint64_t elections_ = 0;
    std::size_t forgetful_starts_ = 0;  // that the checkers know of
    std::size_t violations_reported_ = 0;
    std::optional<CheckFailure> failed_check_;
    std::optional<raft::ConsensusFailure> failed_consensus_;
    std::vector<raft::Notice> notices_;
    std::unique_ptr<Connections> connections_;  // only if the servers have their own state
    NodeSet ever_wanted_;                       // as members, at first or by a request
    // When some server first reported each commit index; only if they have their own state.
    std::vector<std::pair<raft::Index, Time>> commit_times_;
    std::unique_ptr<ForcedCluster> forced_;  // null until a cluster is forced
    std::any run_memo_;
    sim::Horizon horizon_;
    bool is_ending_ = false;
    // After the members above, which its processes use, so it is destroyed before them.
    sim::World world_;
    TraceEmitter emitter_;
};

}  // namespace whitewater::kv
