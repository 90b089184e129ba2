// The disk of a server behind whitewater.h: what it finds there, and how it writes to it.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/core/raft.hpp"
#include "raft/guest/whitewater.h"

namespace whitewater::dialects {

struct Found {
    explicit Found(const ww_start& from);

    raft::HardState hard_state;
    raft::Snapshot snapshot;
    raft::Log log;  // begins after the snapshot
    raft::Index commit;
    bool has_stale_log = false;  // the disk has a log that the snapshot has replaced
    bool has_left = false;
    bool has_led = false;     // in the term that it has
    bool is_unsaved = false;  // the disk was empty, and the log has the first entries

  private:
    void add_first_entries(const ww_start& from);
};

class Saves {
  public:
    // `first` has the cluster's first members, and `saved` is the end of the log on disk.
    Saves(ww_harness* harness, const raft::Raft& raft, const raft::Configuration& first,
          raft::Index saved);

    // Adds a write of the core to those that write() will save. Without a token, that blocks.
    void add(const raft::Persist& write);
    bool has_write() const { return open_.has_value(); }
    // Saves them together, in one or more parts.
    void write();
    // Saves a truncation for which the core made no write. Only a planted bug does that.
    void write_truncation();
    // These block.
    void remove_stale_log();
    void write_farewell();

    // Returns the last write that was added.
    raft::Token last() const { return added_; }
    // Returns the ID of the last save of the write; 0 if saves block.
    std::uint64_t id_of(raft::Token token) const;
    // Returns the last write that is complete with this save.
    static raft::Token token_of(std::uint64_t id);

  private:
    struct Write {
        raft::Index first;  // 0: it has no entries
        bool has_snapshot = false;
    };

    ww_save hard_state() const;
    std::vector<ww_save> parts_before(ww_save& whole) const;
    void save(ww_save save);

    ww_harness* harness_;
    const raft::Raft& raft_;
    raft::Configuration first_;
    raft::Term term_;   // that was last saved
    NodeId vote_;       // with it
    raft::Index last_;  // of the saved log
    std::optional<Write> open_;
    raft::Token added_;
    std::vector<raft::Token> written_;  // the last one of each write()
};

}  // namespace whitewater::dialects
