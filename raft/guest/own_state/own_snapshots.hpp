// Makes the snapshots of a guest's own state machine look like those of ours.
#pragma once

#include "raft/guest/bookkeeping/run_memory.hpp"

namespace whitewater::raft::guest {

// Our own snapshots carry the hash and the configuration of the log that they replace, for the
// checkers. A guest's own bytes don't, so the servers of a run note that for each entry that one of
// them applies. On the disk, the snapshot then holds our empty store, and the guest's bytes are in
// its metadata.
class OwnSnapshots {
  public:
    // Both arguments must outlive this object.
    OwnSnapshots(const StateMachine& machine, const Disk& disk);

    // Records the log's hash and configuration at `index`, for later snapshots.
    // REQUIRES: the log has this index.
    void note_applied(Index index);
    // Returns the guest's snapshot in our disk's form, valid until the next call. Throws
    // ConsensusFailure if no server has applied its last entry.
    ww_snapshot wrapped(const ww_snapshot& own);
    static ww_snapshot unwrapped(ww_snapshot saved);

  private:
    const StateMachine& machine_;
    const Disk& disk_;
    RunMemory* memory_;
    Snapshot sealed_;
    Bytes metadata_;
};

}  // namespace whitewater::raft::guest
