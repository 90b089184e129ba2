// Takes transactions to the leader, wherever it is, with the simulator's own kv::Client.
#pragma once

#include <deque>

#include "kv/client/client.hpp"
#include "kv/store/transaction.hpp"
#include "tools/server/config/config.hpp"
#include "tools/server/machine/real_machine.hpp"

namespace whitewater::server {

// Each transaction in progress has a client to itself, and so a session in the store (§6.3). The
// client retries until its time is up, even across elections, and the session executes the
// transaction at most once. Clients are used again, also after a restart, so sessions never expire.
class Gateway final : private kv::ClientListener {
  public:
    static constexpr std::uint32_t max_open = 4'096;
    using Done = std::function<void(const kv::OperationResult&)>;

    Gateway(const Host& host, const Config& config, const Manifest& manifest);

    // Calls `done` later, with an encoded kv::Answer as the value. REQUIRES: open() < max_open.
    void submit(const kv::Transaction& transaction, Duration timeout, Done done);
    void deliver(const Envelope& envelope, ByteView bytes);
    // Sends all transactions to this server from now on; nobody: each client looks for the leader.
    void follow(NodeId leader);

    std::size_t open() const { return slots_.size() - idle_.size(); }

  private:
    struct Slot {
        Slot(const Host& host, NodeId address) : machine(host, address) {}

        RealMachine machine;
        kv::Client* client = nullptr;
    };

    void add_slot();
    void on_invoke(NodeId client, const kv::Task& task) override;
    void on_result(NodeId client, const kv::Task& task, const kv::OperationResult& result) override;

    const Host& host_;
    NodeId self_;
    kv::ClientSettings settings_;
    std::uint64_t operations_;  // numbered on from those of earlier starts
    NodeId leader_;
    std::deque<Slot> slots_;
    std::vector<std::uint32_t> idle_;  // the last one is used next
};

}  // namespace whitewater::server
