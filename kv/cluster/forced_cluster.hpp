// The operator who forces a new cluster from one survivor.
#pragma once

#include <memory>
#include <set>
#include <string>

#include "kv/cluster/cluster.hpp"

namespace whitewater::kv {

// Takes a cluster through these stages:
//
// 1. All other members are lost, and the survivor runs as a tool that rewrites its disk. The old
//    checkers hear what it finds there, but not what it does. A whole server skips this stage.
// 2. The observation `forced` lets the checkers, the members, and the history begin again. The
//    survivor starts, and a client of the operator reads each key from it.
// 3. The cluster is open to all clients and requests.
class ForcedCluster final : public sim::Actor {
  public:
    explicit ForcedCluster(Cluster& cluster);
    ~ForcedCluster() override;
    ForcedCluster(const ForcedCluster&) = delete;

    void force_from(NodeId survivor);
    bool is_open() const { return stage_ == Stage::open; }
    // Creates the process for any later start of a server.
    std::unique_ptr<Replica> make_replica(sim::Machine& machine, raft::Settings settings,
                                          const ReplicaSettings& store);
    void act(std::uint64_t what) override;

  private:
    enum class Stage : std::uint8_t { rewriting, reading, open };
    class ToolListener;
    class GuardedReplica;

    void begin_again();
    void end_open_operations();
    void read_next_key();
    void keep_survivor_running();
    bool admits(NodeId from, ByteView bytes) const;

    Cluster& cluster_;
    const NodeSet machines_;  // all servers, lost or not
    const NodeId reader_;
    std::unique_ptr<ToolListener> tool_listener_;
    Stage stage_ = Stage::open;
    NodeId survivor_;
    std::optional<raft::Index> recorded_commit_;  // on the survivor's disk; nullopt: not known yet
    std::set<std::string> keys_;
    std::set<std::string> unread_keys_;
    std::uint64_t forced_starts_ = 0;
    std::uint64_t reads_ = 0;
};

}  // namespace whitewater::kv
