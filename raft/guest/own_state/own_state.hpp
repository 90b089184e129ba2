// A guest that has its own state machine, and answers the clients itself.
#pragma once

#include "raft/guest/bookkeeping/applier.hpp"
#include "raft/guest/bookkeeping/context.hpp"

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

// Tells the checkers that they will see only roles and members.
void start_with_hidden_log(Context& context);
// Reports the role and the members. No check reads the indexes, but they show in traces, and say
// when the cluster has converged.
void report_hidden_log_status(const ww_status& status, Context& context, Applier& applier);

}  // namespace whitewater::raft::guest
