// The store of a server that keeps the parts of its saves in separate files.
#pragma once

#include <deque>
#include <vector>

#include "raft/guest/bookkeeping/store.hpp"

namespace whitewater::raft::guest {

// Lets a save overtake the saves just before it in the same call, if they don't block and share no
// part with it. That happens half of the time, because a crash must find either order.
//
// For example, n2 writes entry 7 without a sync, syncs the file with its term, and acknowledges.
//
//     100 ms  An early copy of the second save is written. It gets the token of the first.
//     100 ms  Both saves are written in their order, as one record, with the token of the second.
//     102 ms  The copy is durable, so n2 goes on, and acknowledges entry 7.
//     105 ms  The record is durable. A crash before that may lose entry 7.
//
// So tokens still become durable in order, and the checkers see two ordinary writes. The first has
// the new term, but the old end of the log. A write can't be shown with entries that have left the
// log, so a save that removes conflicting entries is never overtaken.
class SeparateFiles final : public SimulatedStore {
  public:
    using SimulatedStore::SimulatedStore;

    void begin_call() override { candidates_.clear(); }
    Wakeup synced(const Synced& sync) override;

  private:
    // A save of the current call, and the state before it.
    struct PlacedSave {
        std::size_t position = 0;  // in RecordedCall::actions
        unsigned parts = 0;
        HardState hard_state_before;
        EntryId last_before;
    };
    // Until the write with this token is durable, a crash can leave what one ordered log couldn't.
    struct Window {
        Token token;
        std::size_t position = 0;  // in RunMemory::overtakings
    };

    void record(const ww_save& whole) override;
    void write(const RecordedCall::Saving& saving) override;
    void overtake(std::span<const PlacedSave> earlier, const PlacedSave& later, ww_save copy);
    RecordedCall::Saving& action_of(const PlacedSave& save) const;

    std::vector<PlacedSave> candidates_;  // the call's latest saves that can be overtaken
    DiskFiles::Batch overtaken_;
    std::deque<Window> windows_;
};

}  // namespace whitewater::raft::guest
