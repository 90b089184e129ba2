// The disk of a foreign Raft: what its server saved, and the log that the checkers see in that.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "raft/core/configuration_log.hpp"
#include "raft/core/log.hpp"
#include "raft/core/output.hpp"
#include "raft/guest/bookkeeping/disk_contents.hpp"
#include "raft/guest/bookkeeping/disk_files.hpp"
#include "raft/guest/whitewater.h"
#include "raft/interface/consensus.hpp"

namespace whitewater::raft::guest {

// Stores whatever it is given. For the checkers, the log is the snapshot and the entries that
// continue it, because no correct Raft can use others after a restart.
//
// Entries continue a snapshot if the log has its last entry, or begins right after it. They also do
// if they were saved after it. n1 has the entries 1 and 2 of term 1. It installs a snapshot up to
// entry 2 of term 2 with `keeps_log`, and never reads the covered entries again. Its next entry 3
// follows the snapshot, whereas an entry 3 that it had before would follow the old entry 2.
class Disk {
  public:
    // Remembers in `successors` which entries were saved after a snapshot that their log
    // contradicts, because the contents don't show that after a restart. All disks of a run may
    // share the set, because an entry has the same predecessor in every log (§3.5).
    void share_successors(std::set<EntryId>& successors) { successors_ = &successors; }

    // Reads what survived. Returns the reason if the files are corrupt.
    std::optional<Corruption> recover(const DiskImage& image, Effects& effects);

    // Takes the contents that a guest's own store has found.
    void recover(ww_save found);

    // Writes the entry that every disk holds before the first start, unless this one has been used.
    void write_first_entry(const ww_entry& entry, Effects& effects);

    // Applies a save to the contents, adds what it changed to `seen`, and encodes it into `room`.
    // The last observation is `persisting`. Throws ConsensusFailure if its snapshot is none.
    DiskFiles::Write change(const ww_save& save, Bytes& room, std::vector<Observation>& seen);
    // Does the same, but encodes nothing, so `persisting` has no token.
    void apply(const ww_save& save, std::vector<Observation>& seen);

    // Returns the contents to `durable`, but keeps the term and the vote. log() follows only with
    // the next save, which may repeat the entries. Returns the first index at which it differs.
    Index take_back(const DiskContents& durable);

    DiskFiles& files() { return files_; }

    const DiskContents& contents() const { return contents_; }
    const Snapshot& snapshot() const { return contents_.snapshot(); }
    HardState hard_state() const { return contents_.hard_state(); }
    // Each entry's data follows the adapter's tag.
    const Log& log() const { return log_; }
    // Returns the logs that snapshots have replaced since the applied index was last in log().
    const std::vector<Log>& replaced_logs() const { return replaced_logs_; }
    // Adds such a log if the server goes back to a state before log().
    void restored(const Snapshot& state);
    // Returns the last configuration entry up to `index`; 0^0 if there is none.
    EntryId configured_at(Index index) const { return configurations_.at(index).id; }
    // Frees the entries that are both applied and in the snapshot.
    void compact(Index applied);

    // Returns the data that follows the tag.
    static ByteView data_of(const Entry& entry) { return entry.command.subspan(tag_size); }

  private:
    static constexpr std::size_t tag_size = 4;

    void load_contents();
    void load_snapshot();
    void extend_replaced_log(const ww_save& save);
    std::optional<EntryId> stored_after(Index index) const;
    void note_successor(std::optional<EntryId> before);
    bool continues_snapshot() const;
    Index last_usable_entry() const;
    Index first_difference(Index from);
    void follow_entries(Index from, std::vector<Observation>& seen);
    Entry encoded(const ww_entry& entry);
    Observation& observe(ObservationKind kind, EntryId entry, std::vector<Observation>& seen) const;

    DiskContents contents_;
    DiskFiles files_;
    Log log_;
    std::set<EntryId>* successors_ = nullptr;  // null outside a simulated cluster
    bool shows_failed_saves_ = false;          // in `log_`, but not in `contents_`
    std::vector<Log> replaced_logs_;
    ConfigurationLog configurations_{ConfigurationEntry{}};  // only their IDs are known
    Bytes tagged_;                                           // the latest result of encoded()
};

}  // namespace whitewater::raft::guest
