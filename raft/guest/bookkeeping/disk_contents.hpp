// Everything that a foreign Raft has saved, exactly as it saved it.
#pragma once

#include <deque>
#include <map>
#include <string>

#include "raft/guest/bookkeeping/save_record.hpp"
#include "raft/guest/bookkeeping/sealed_state.hpp"
#include "raft/core/output.hpp"

namespace whitewater::raft::guest {

// A guest's saved state. It accepts even what no correct Raft saves: terms may fall, and the log
// may contradict the snapshot or begin far behind it.
class DiskContents {
  public:
    // Applies a save. Throws ConsensusFailure if its snapshot holds no state for its index.
    void apply(const ww_save& save);

    // Returns the whole contents as one save for an empty disk. It is valid until the next apply().
    ListedSave as_one_save() const;

    HardState hard_state() const { return hard_state_; }
    const Snapshot& snapshot() const { return snapshot_; }
    // Returns the state in the snapshot. REQUIRES: there is one.
    const SealedState& state() const { return state_; }

    Index first() const { return first_; }
    Index last() const { return {first_.value + entries_.size() - 1}; }
    // REQUIRES: first() <= index <= last().
    ww_entry at(Index index) const;
    // Returns true if the log has the last entry of the snapshot, or begins right after it.
    bool continues_snapshot() const;

  private:
    struct StoredEntry {
        std::uint64_t term = 0;
        std::uint32_t kind = 0;
        std::uint32_t tag = 0;
        std::size_t begin = 0;  // the offset of the entry's bytes in `data_`
        std::size_t size = 0;
    };

    void save_snapshot(const ww_save& save);
    void compact(Index up_to);
    void free_unused_data();
    void replace_entries(const ww_save& save);

    HardState hard_state_;
    std::map<std::string, std::string> keys_;
    Snapshot snapshot_;
    SealedState state_;
    Index first_{1};
    std::deque<StoredEntry> entries_;
    Bytes data_;  // the bytes of all entries, and of some that were removed
};

}  // namespace whitewater::raft::guest
