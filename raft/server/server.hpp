// Our Raft behind the interface `Consensus`: messages are bytes, durable state is files.
#pragma once

#include <optional>
#include <utility>

#include "raft/core/raft.hpp"
#include "raft/interface/consensus.hpp"
#include "raft/storage/storage.hpp"

namespace whitewater::raft {

// Connects the core, the codec, and the storage. It decides nothing itself and starts from nothing
// but the files on disk. It halts if these are corrupt or a sync fails, because then nobody knows
// what the disk holds: it reports Effects::halted and does nothing else from then on.
class Server final : public Consensus {
  public:
    explicit Server(Settings settings) : settings_(std::move(settings)) {}

    void start(LocalTime now, const DiskImage& disk, Effects& effects) override;
    void step(LocalTime now, const Input& input, Effects& effects) override;
    Committed committed(Index index) const override;
    bool verifies_packets() const override { return true; }

    // Why the server did not start; nullopt unless the disk was corrupt.
    const std::optional<Corruption>& corruption() const { return corruption_; }
    // For tests and tools. REQUIRES: start() has found no corruption.
    const Raft& raft() const { return *raft_; }

  private:
    void receive(LocalTime now, const Packet& packet, Effects& effects);
    void synced(LocalTime now, const Synced& sync, Effects& effects);
    void core_step(LocalTime now, const Event& event, Effects& effects);
    void publish(Effects& effects);
    void conclude(Effects& effects) const;

    Settings settings_;
    std::optional<Raft> raft_;
    Storage storage_;
    Output output_;
    Bytes gathered_;  // the entries of one write, if they are in several pages of the log
    std::optional<Corruption> corruption_;
    bool is_halted_ = false;
};

}  // namespace whitewater::raft
