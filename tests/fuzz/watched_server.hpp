// Runs one server with arbitrary messages, and checks the rules that it must always follow.
#pragma once

#include <optional>
#include <vector>

#include "raft/server/server.hpp"

namespace whitewater::fuzz {

// The server is n1 of n1, n2, and n3, and its disk loses nothing. Each step checks that:
// - The term and the commit index never decrease, and committed entries don't change.
// - The server votes at most once per term.
// - It sends only valid messages, and only to its peers.
// - While no sync is pending, the disk holds the same state as the server.
class WatchedServer {
  public:
    // The bits of `switches` choose the settings.
    explicit WatchedServer(std::uint8_t switches);

    void step(const raft::Input& input);
    // Advances the time, and reports the deadline to the server if it has passed.
    void advance_time(Duration span);
    // Completes one of the pending syncs, if there is one.
    void end_sync(std::uint8_t which);
    // Completes all syncs, then restarts the server from its disk.
    void restart();

    const raft::Raft& raft() const { return server_->raft(); }

  private:
    // The state that must never go back.
    struct Progress {
        raft::HardState hard_state;
        raft::Index commit;
        std::uint64_t committed_hash = 0;
    };
    Progress progress() const;
    void start();
    void apply_effects();
    void check_messages() const;
    void check_progress();
    void check_disk() const;
    raft::DiskImage image() const;

    raft::Settings settings_;
    LocalTime now_{1'000'000};
    Bytes files_[raft::file_count];
    std::vector<raft::FileSync> syncs_;  // pending
    std::optional<raft::Server> server_;
    raft::Effects effects_;
    Progress last_progress_;
};

}  // namespace whitewater::fuzz
