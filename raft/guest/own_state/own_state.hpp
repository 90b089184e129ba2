// A guest that has its own state machine, and answers the clients itself.
#pragma once

#include "raft/guest/bookkeeping/applier.hpp"
#include "raft/guest/own_state/own_snapshots.hpp"

namespace whitewater::raft::guest {

// Follows a guest that has its own state machine. Ours stays empty, but applies the same entries
// and snapshots as no-ops. So the checkers still see whether the server applies only what is
// committed.
class OwnState final : public Applier {
  public:
    // REQUIRES: the context has a machine.
    explicit OwnState(Context& context)
        : Applier(context), snapshots_(*context.machine, context.disk) {}

    Index skip_non_commands(const Log& log, Index end) const override;
    void follow_status(Index said) override;
    ww_snapshot for_disk(const ww_snapshot& snapshot) override;
    ww_snapshot for_server(const ww_snapshot& saved) const override {
        return OwnSnapshots::unwrapped(saved);
    }

  private:
    EntryKind pass(const Log& log) override;

    OwnSnapshots snapshots_;
};

// These record the actions answer() and observe() of whitewater.h.
void record_answer(Context& context, const ww_answer& given);
void record_observation(Context& context, const ww_observation& given);

}  // namespace whitewater::raft::guest
