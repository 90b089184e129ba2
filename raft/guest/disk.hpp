// The disk of a foreign Raft: what its server saved, and how much of that is durable.
#pragma once

#include <optional>
#include <vector>

#include "raft/configuration_log.hpp"
#include "raft/consensus.hpp"
#include "raft/guest/whitewater.h"
#include "raft/log.hpp"
#include "raft/output.hpp"
#include "raft/storage/storage.hpp"

namespace whitewater::raft::guest {

// Keeps the log in the same files as our own Raft, so that crashes, torn writes, and syncs work in
// the same way. Each entry's data follows the adapter's tag.
class Disk {
  public:
    // Reads what survived. Returns the reason if the files are corrupt.
    std::optional<Corruption> recover(const DiskImage& image, Effects& effects);

    // Writes the entry that every disk holds before the first start.
    void write_first_entry(const ww_entry& entry, Effects& effects);

    // Executes a save, and adds what it changed to `seen`. Returns its token.
    // Throws ConsensusFailure if no log can look like this.
    Token save(const ww_save& save, Effects& effects, std::vector<Observation>& seen);

    // Records that a sync has ended.
    void synced(const Synced& sync, Effects& effects);
    Token durable() const { return storage_.durable(); }

    const Log& log() const { return log_; }
    const Snapshot& snapshot() const { return snapshot_; }
    // Returns the last configuration entry up to `index`; 0^0 if there is none.
    EntryId configured_at(Index index) const { return configurations_.at(index).id; }
    // Frees the entries that are both applied and in the snapshot.
    void compact(Index applied);
    HardState hard_state() const { return hard_state_; }

    // Returns the entry as the adapter saved it. Its data is valid until the log changes.
    ww_entry entry_at(Index index) const;
    // Returns the data that follows the tag.
    static ByteView data_of(const Entry& entry) { return entry.command.subspan(tag_size); }

  private:
    static constexpr std::size_t tag_size = 4;

    Entry encoded(const ww_entry& entry);
    void save_snapshot(const ww_snapshot& given, std::vector<Observation>& seen);
    void note_entry(EntryId id);
    Index first_new(const ww_save& save);
    void truncate_from(Index first, std::vector<Observation>& seen);
    void append(const ww_entry& entry, std::vector<Observation>& seen);
    Observation& observe(ObservationKind kind, EntryId entry, std::vector<Observation>& seen) const;
    Token persist(Index first, Effects& effects);

    Storage storage_;
    Log log_;
    Snapshot snapshot_;
    bool is_snapshot_new_ = false;
    ConfigurationLog configurations_{ConfigurationEntry{}};  // only their IDs are known
    HardState hard_state_;
    Token last_;
    Bytes tagged_;    // the latest result of encoded()
    Bytes gathered_;  // the entries of one write, if they are in several pages of the log
};

}  // namespace whitewater::raft::guest
