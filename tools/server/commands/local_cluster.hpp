// The processes of a cluster on this machine. Its folder is all that connects the commands.
#pragma once

#include <sys/types.h>

#include "tools/server/commands/commands.hpp"
#include "tools/server/etcd/api.pb.h"

namespace whitewater::server {

// The folder has cluster.yaml, a log and a data directory for each server, and the current
// partition. A server's process is the one that has locked its data, so no ID can be stale.
class LocalCluster {
  public:
    struct State {
        std::optional<pid_t> process;  // nullopt: it is down
        bool is_paused = false;
        bool has_answered = false;  // the rest is from its answer
        etcd::StatusResponse answer{};
        std::string problem{};

        NodeId leader() const { return node(static_cast<std::uint32_t>(answer.leader())); }
    };
    using States = std::map<NodeId, State>;

    LocalCluster(std::filesystem::path folder, Config config)
        : folder_(std::move(folder)), config_(std::move(config)) {}

    const Config& config() const { return config_; }
    NodeSet running() const;
    bool has_majority() const { return running().size() * 2 > config_.members().size(); }
    // Asks all servers at the same time.
    States states() const;
    // Returns the server that leads the highest term; nobody if none does.
    static NodeId leader_in(const States& states);

    // Starts the servers, and waits until they answer. Returns why some of them don't.
    std::vector<Diagnostic> start(NodeSet servers) const;
    void signal(NodeSet servers, int number) const;
    // Returns false if some of the servers still run after this time.
    bool await_end(NodeSet servers, Duration limit) const;

    NodeSet partition() const;  // one side; empty: there is none
    bool set_partition(NodeSet side) const;

  private:
    std::optional<pid_t> process_of(NodeId server) const;
    std::filesystem::path log_of(NodeId server) const;
    pid_t spawn(NodeId server) const;
    Diagnostic failure_of(NodeId server) const;

    std::filesystem::path folder_;
    Config config_;
};

// Returns true as soon as the condition holds, or false after `limit`.
bool await(Duration limit, const std::function<bool()>& condition);

}  // namespace whitewater::server
