// The store of a server that goes on when its saves fail; see WW_SAVE_FAILED in whitewater.h.
#pragma once

#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "raft/guest/bookkeeping/store.hpp"

namespace whitewater::raft::guest {

// Only one record is on its way to the disk at a time, and the saves that begin meanwhile share the
// next one. So an error leaves no part of a save on the disk, and no other sync is under way.
//
// For example, the leader n1 saves entry 7, and then entry 8, and sends both.
//
//     100 ms  The write of entry 7 fails. Entry 8 waits behind it.
//     102 ms  The sync ends, and reports the error. Messages that wait for either save are lost.
//     102 ms  n1 gets WW_SAVE_FAILED. It may keep both entries, or step down and drop them.
//     300 ms  n1 saves term 3, and no entries. Only that tells the checkers that both have left its
//             log. Had it saved them again, the checkers would have seen no change.
class FallibleStore final : public SimulatedStore {
  public:
    using SimulatedStore::SimulatedStore;

    std::optional<Corruption> recover(const DiskImage& image) override;
    void halt(const std::string& reason) override;
    Wakeup synced(const Synced& sync) override;
    Token write_token_of(std::uint64_t save_id) const override;

    bool survives_errors() const override { return true; }
    bool has_failure() const override { return error_.has_value(); }
    Failure take_failure() override;

  private:
    // A copy of a save, kept until it is durable.
    struct OpenSave {
        Token token;
        Bytes bytes;
    };

    void record(const ww_save& whole) override;
    void write(const RecordedCall::Saving& saving) override;
    bool skips_failed_entries(const ww_save& change) const;
    void write_waiting_saves();
    void mark_failed_entries(std::size_t first_change);

    DiskContents durable_contents_;
    std::deque<OpenSave> open_saves_;
    DiskFiles::Batch waiting_;
    // The state of the files before the record that is on its way; nullopt if there is none.
    std::optional<DiskFiles::Position> before_write_;
    Token last_vital_;             // the last write whose failure stops the server
    std::optional<Synced> error_;  // the failed sync, until the server hears of it
    // The first index at which the checkers' log still shows failed saves; 0: there is none.
    Index first_failed_;
    std::vector<Range<std::uint64_t>> failed_ids_;
};

}  // namespace whitewater::raft::guest
