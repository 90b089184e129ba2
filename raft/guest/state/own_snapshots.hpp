// Makes the snapshots of a guest's own state machine look like those of ours.
#pragma once

#include <map>

#include "raft/guest/disk.hpp"

namespace whitewater::raft::guest {

// Our state carries what the checkers must know about the log that it replaces: see SealedState. A
// guest's own bytes don't, so the servers of a run note that for each entry that one of them
// applies. On the disk, the snapshot then holds our empty store, and the guest's bytes are in its
// metadata.
class OwnSnapshots {
  public:
    // Both must outlive this.
    OwnSnapshots(const StateMachine& machine, const Disk& disk);

    // REQUIRES: the log has this index.
    void note_applied(Index index);
    // The result is valid until the next call. Throws ConsensusFailure if nobody has applied its
    // entry.
    ww_snapshot wrapped(const ww_snapshot& own);
    static ww_snapshot unwrapped(ww_snapshot saved);

  private:
    struct Prefix {
        std::uint64_t log_hash = 0;
        EntryId configured;
    };
    using Prefixes = std::map<EntryId, Prefix>;

    const StateMachine& machine_;
    const Disk& disk_;
    Prefixes* prefixes_ = nullptr;
    Snapshot sealed_;
    Bytes metadata_;
};

}  // namespace whitewater::raft::guest
