// A consensus that follows a script, and a harness for the replica that uses it.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "kv/replica/replica.hpp"
#include "tests/kv/store/process_harness.hpp"

namespace whitewater::kv {

// Contains nothing of Raft, because a replica must work with any consensus.
class ScriptedConsensus : public raft::Consensus {
  public:
    // Inputs are words: "start", "packet hello", "propose", "read 1", "synced 3", "deadline".
    struct Script {
        std::function<void(const std::string& input, raft::Effects& effects)> react;
        std::vector<raft::Committed> log;  // from index 1
        std::deque<Bytes> commands;        // all proposed commands; `log` may refer to them
        std::string recovered;             // contents of the log file at the last start
        std::vector<std::string> inputs;
    };
    // `script` must outlive the consensus.
    explicit ScriptedConsensus(Script& script) : script_(script) {}

    void start(LocalTime now, const raft::DiskImage& disk, raft::Effects& effects) override;
    void step(LocalTime now, const raft::Input& input, raft::Effects& effects) override;
    raft::Committed committed(raft::Index index) const override {
        return script_.log.at(index.value - 1);
    }

  private:
    Script& script_;
};

// Adds a message to `to`, which leaves when token `after` is durable.
void add_message(raft::Effects& effects, NodeId to, std::string_view text, std::uint64_t after);
void add_write(raft::Effects& effects, std::uint64_t token, std::string_view text);

// Replica n1 with a scripted consensus. The servers n2 and n3 and the clients c1 and c2 are fake.
class ReplicaHarness : public ReplicaListener {
  public:
    explicit ReplicaHarness(ReplicaSettings settings = {});

    ScriptedConsensus::Script script;
    // The replica's reports to its listener: "observed ack_sent", "applied 1", "stopped".
    std::vector<std::string> events;
    ProcessHarness processes;  // last, because its processes use the members above

    // Sends attempt number `attempt` of the client's operation number `sequence`.
    void ask(std::uint32_t client, std::uint64_t sequence, const Request& request,
             std::uint32_t attempt = 1);
    // Appends the last proposed command to the log as an entry of `term`.
    raft::EntryId append_proposed(std::uint64_t term);
    const Replica& replica() { return dynamic_cast<Replica&>(*processes.world().process(node(1))); }

    void on_observation(const raft::Observation& observation) override;
    void on_sent(const raft::SentMessage&, sim::Seq) override {}
    void on_proposed(NodeId node, raft::EntryId entry, const Command& command) override;
    void on_applied(NodeId node, raft::EntryId entry, const Command& command,
                    Store::Taken taken) override;
    void on_read_served(NodeId node, OperationId op, raft::Index applied) override;
    void on_election_due(NodeId, LocalTime) override {}
    void on_stopped(NodeId node) override;
};

}  // namespace whitewater::kv
