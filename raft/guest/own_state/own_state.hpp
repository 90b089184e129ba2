// A guest that has its own state machine, and answers the clients itself.
#pragma once

#include "raft/guest/bookkeeping/applier.hpp"
#include "raft/guest/bookkeeping/context.hpp"

namespace whitewater::raft::guest {

// Follows a guest that has its own state machine. Ours stays empty, but applies the same entries
// and snapshots as no-ops. So the checkers still see whether the server applies only what is
// committed.
//
// Our own snapshots carry the hash and the configuration of the log that they replace, for the
// checkers. A guest's own bytes don't, so the servers of a run note that for each entry that one of
// them applies. On the disk, the snapshot then holds our empty store, and the guest's bytes are in
// its metadata.
class OwnState final : public Applier {
  public:
    // REQUIRES: the context has a machine.
    explicit OwnState(Context& context);

    Index skip_non_commands(const Log& log, Index end) const override;
    void follow_status(Index said) override;
    ww_snapshot for_disk(const ww_snapshot& snapshot) override;
    ww_snapshot for_server(const ww_snapshot& saved) const override;

  private:
    EntryKind pass(const Log& log) override;

    RunMemory* memory_;

    // These hold the bytes of the latest result of for_disk().
    Snapshot sealed_;
    Bytes metadata_;
};

// These record the actions answer() and observe() of whitewater.h.
void record_answer(Context& context, const ww_answer& given);
void record_observation(Context& context, const ww_observation& given);

// Tells the checkers that they will see only roles and members.
void start_with_hidden_log(Context& context);
// Reports the role and the members. No check reads the indexes, but they show in traces, and say
// when the cluster has converged.
void report_hidden_log_status(const ww_status& status, Context& context, Applier& applier);

}  // namespace whitewater::raft::guest
