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
#include <utility>
#include <vector>

#include "kv/cluster/monitor.hpp"
#include "raft/storage/saved_files.hpp"
#include "sim/base/check_failure.hpp"
#include "sim/base/prng.hpp"
#include "sim/world/world.hpp"

namespace whitewater::kv {

// Creates the consensus of one server: our Raft or any other implementation of the interface.
using ConsensusFactory =
    std::function<std::unique_ptr<raft::Consensus>(const raft::Settings& settings)>;
std::unique_ptr<raft::Consensus> our_raft(const raft::Settings& settings);

// Passes each call on to another consensus. A subclass overrides the calls that it watches.
class WrappedConsensus : public raft::Consensus {
  public:
    explicit WrappedConsensus(std::unique_ptr<raft::Consensus> inner) : inner_(std::move(inner)) {}

    void start(LocalTime now, const raft::DiskImage& disk, raft::Effects& effects) override {
        inner_->start(now, disk, effects);
    }
    void step(LocalTime now, const raft::Input& input, raft::Effects& effects) override {
        inner_->step(now, input, effects);
    }
    void resume(raft::Effects& effects) override { inner_->resume(effects); }
    bool shut_down(LocalTime now, raft::Effects& effects) override {
        return inner_->shut_down(now, effects);
    }
    raft::Committed committed(raft::Index index) const override { return inner_->committed(index); }
    bool verifies_packets() const override { return inner_->verifies_packets(); }
    void attach(const raft::StateMachine& machine) override { inner_->attach(machine); }
    std::string stacks() const override { return inner_->stacks(); }
    const void* started_server() const override { return inner_->started_server(); }

  private:
    std::unique_ptr<raft::Consensus> inner_;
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

// Returns the ID that `key` gives an operation. It is never 0, which stands for no operation.
inline OperationId operation_id(Key key) {
    return {key.bits() | 1};
}

class ForcedCluster;

// Starts the servers and clients, and acts on them. Its Monitor follows what they do.
class Cluster {
  public:
    explicit Cluster(const ClusterSettings& settings);
    ~Cluster();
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

    // -- Administration ---------------------------------------------------------------------------
    // REQUIRES for these two: the server is up, and it isn't paused.
    void take_snapshot(NodeId node);
    void ask(NodeId node, const raft::Input& request);
    // Tells the checkers what the administrator is about to ask for.
    void requested(const raft::MemberRequest& request) {
        ever_wanted_ = ever_wanted_ | request.voters | request.learners;
        monitor_->safety().requested(request);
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
    const ClusterSettings& settings() const { return settings_; }

    // -- Clients ----------------------------------------------------------------------------------
    // `ordinal` is 1 for c1.
    void submit(std::uint32_t ordinal, Task task);
    bool is_idle(std::uint32_t ordinal) const;
    // Gives up all operations in progress, so their outcomes stay unknown, and discards queued
    // ones.
    void abandon_operations();
    // Marks all later operations as those that Whitewater adds in the liveness phase.
    void begin_final_operations() { monitor_->operations().begin_final_operations(); }
    // Adds one client for the liveness phase and returns its ordinal. Call it at most once.
    std::uint32_t add_probe_client();

    // -- Queries of conditions --------------------------------------------------------------------
    const ClusterState& seen() const { return monitor_->seen(); }
    NodeSet servers() const { return servers_; }  // members or not, but no lost ones
    NodeSet with_old_version() const { return with_old_version_; }  // at their latest start
    const Membership& membership() const { return seen().membership; }
    // Returns the latest committed configuration.
    const raft::Configuration& configuration() const {
        return seen().membership.committed().configuration;
    }
    NodeSet running_members() const { return up() & configuration().members(); }
    NodeSet clients() const { return clients_; }
    NodeSet up() const { return seen().up & servers_; }
    // Returns the running servers that aren't paused, and can exchange messages with this one.
    NodeSet reached_by(NodeId server) const;
    // Returns the servers that are down because they have left the cluster.
    NodeSet departed() const { return departed_; }
    const ServerView& view(NodeId node) const { return seen().servers[node]; }
    bool is_leader(NodeId node) const { return seen().leaders.contains(node); }
    // Returns the server in `among` that leads the highest term, by its own belief; nullopt if none
    // is up and believes that it leads.
    std::optional<NodeId> leader(NodeSet among) const;
    std::uint32_t leader_count() const { return (seen().leaders & servers_).size(); }
    bool log_holds(NodeId node, std::string_view value) const;
    // Returns true if `node` knows that an entry with this value is committed.
    bool has_committed(NodeId node, std::string_view value) const;
    // Returns null while the node is down.
    const Store* store(NodeId node) const;
    // REQUIRES: the node is up.
    const raft::Consensus& consensus(NodeId node) const {
        return replicas_[node.value]->consensus();
    }

    // -- The record of the run --------------------------------------------------------------------
    Monitor& monitor() { return *monitor_; }
    const OperationTracker& operations() const { return monitor_->operations(); }
    const raft::SafetyChecker& safety() const { return monitor_->safety(); }
    TraceEmitter& emitter() { return monitor_->emitter(); }
    // Returns the first broken property; null if there is none.
    const raft::Violation* first_property() const { return safety().findings().first_property(); }
    // Runs the final durability check. REQUIRES: is_converged(*this).
    void check_converged();
    std::uint64_t elections() const { return seen().elections; }

  private:
    friend class ForcedCluster;

    void note_start(const raft::Settings& start);
    void add_server(NodeId id);
    void add_client(NodeId id);
    void point_clients_to(const raft::Configuration& committed);

    ClusterSettings settings_;

    // The servers that exist, and what became of them.
    NodeSet servers_;
    NodeSet ever_wanted_;  // as members, at first or by a request
    NodeSet departed_;
    std::vector<Replica*> replicas_;         // by NodeId; null while down
    std::unique_ptr<ForcedCluster> forced_;  // null until a cluster is forced

    // Each start of a server reads or changes these.
    std::map<NodeId, raft::Settings> next_starts_;
    std::map<NodeId, raft::EntryId> joins_after_;  // of servers that replace others
    NodeSet with_old_version_;
    std::size_t forgetful_starts_ = 0;  // that the checkers know of

    // The clients, which never crash.
    NodeSet clients_;
    std::vector<Client*> client_of_;            // by NodeId
    std::unique_ptr<Connections> connections_;  // only if the servers have their own state

    // Each of these can end step().
    sim::Horizon horizon_;
    std::optional<CheckFailure> failed_check_;
    std::optional<raft::ConsensusFailure> failed_consensus_;

    // The world comes last, because its processes use all of the above until they are destroyed.
    // But the monitor needs the world, so the constructor's body creates it.
    std::optional<Monitor> monitor_;
    sim::World world_;
};

}  // namespace whitewater::kv
