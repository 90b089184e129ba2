// The disk of a server behind whitewater.h: what it finds there, and how it writes to it.
#pragma once

#include <cstdint>
#include <vector>

#include "raft/guest/whitewater.h"
#include "raft/raft.hpp"

namespace whitewater::dialects {

struct Found {
    explicit Found(const ww_start& from);

    raft::HardState hard_state;
    raft::Snapshot snapshot;
    raft::Log log;  // begins after the snapshot
    raft::Index commit;
    bool has_stale_log = false;  // the disk has a log that the snapshot has replaced
    bool has_left = false;
};

class Saves {
  public:
    Saves(ww_harness* harness, const raft::Raft& raft);

    // Saves a write of the core, in one or more parts.
    void write(const raft::Persist& write);
    // Saves a truncation for which the core made no write. Only a planted bug does that.
    void write_truncation();
    // These block.
    void remove_stale_log();
    void write_farewell();

    // Returns the ID of the write's last part; 0 if saves block.
    static std::uint64_t id_of(raft::Token token);
    // Returns the last write that is complete with this save.
    static raft::Token token_of(std::uint64_t id);

  private:
    ww_save hard_state() const;
    std::vector<ww_save> parts_before(ww_save& whole) const;
    void save(const ww_save& save);

    ww_harness* harness_;
    const raft::Raft& raft_;
    raft::Term term_;   // that was last saved
    raft::Index last_;  // of the saved log
};

}  // namespace whitewater::dialects
