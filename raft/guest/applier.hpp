// Follows which entries a server has applied, and offers it snapshots of the result.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/guest/context.hpp"

namespace whitewater::raft::guest {

// This class serves an adapter that passes its commands to our state machine. OwnState overrides
// the virtual functions for one that brings its own.
//
// An adapter may apply a command before it saves the entry, and need not know its index. So each
// command is *unplaced* at first, until somebody needs to know its entry.
class Applier {
  public:
    // Says why an applied command is not the next one in the log.
    struct Mismatch {
        const char* variant = "";
        std::string sentence;
    };

    explicit Applier(Context& context) : context_(context) {}
    virtual ~Applier() = default;

    // These three are the actions of whitewater.h: apply(), restore(), and state().
    void apply(std::uint64_t index, ByteView command);
    void restore(Index index, ByteView state);
    ByteView state_at(Index index);

    // Places as many commands as it can. Returns why one is left, or nullopt if none is.
    std::optional<Mismatch> find_entries();
    // Does the same, but a command that is left is a failure.
    void require_entries();
    // Adds an action that applies the next entries without a command, up to `end`.
    void apply_others(Index end);
    // Returns the last index up to `end` that apply_others() would reach.
    virtual Index skip_others(const Log& log, Index end) const;

    // Returns the applied index, including the actions that haven't taken effect yet.
    Index applied() const { return applied_; }
    // Takes the index from a server whose log is hidden, where there are no entries to follow.
    void jump_to(Index applied) { applied_ = offered_ = applied; }
    // Catches up with the applied index of the status that ends a call.
    virtual void follow_status(Index applied);
    void remember_status(const ww_status& status) { said_applied_ = {status.applied_index}; }

    void take_snapshot(Index index) { wanted_ = index; }
    bool wants_snapshot() const;
    // Returns the snapshot to give to the server now, if any. One that the server isn't ready for
    // waits for take_early_snapshot().
    std::optional<Snapshot> offer(const Compact& state);
    bool is_early_snapshot_due() const;
    Snapshot take_early_snapshot() { return *std::exchange(early_snapshot_, std::nullopt); }

    // These convert between a snapshot as the server sees it and as our disk holds it.
    virtual ww_snapshot for_disk(const ww_snapshot& snapshot) { return snapshot; }
    virtual ww_snapshot for_server(const ww_snapshot& saved) const { return saved; }

  protected:
    // Notes that the entry at applied() has been passed. Returns its kind for our state machine.
    virtual EntryKind pass(const Log& log) { return log.at(applied_).kind; }

    Context& context_;
    Index said_applied_;  // in its last status

  private:
    std::optional<Mismatch> find_entry(Call::Applying& applying);
    std::optional<Mismatch> find_entry_in(const Log& log, Call::Applying& applying);
    Call::Part apply_others_up_to(const Log& log, Index end);
    bool has_applied(Index index) const;

    std::vector<std::size_t> unplaced_;  // positions in Call::actions
    Index applied_;
    Index last_command_;
    Snapshot asked_state_;                    // the latest result of state_at()
    std::optional<Snapshot> early_snapshot_;  // waits until the server has applied its index
    Index offered_;                           // the last index of WW_SNAPSHOT_TAKEN
    Index wanted_;                            // the last index of take_snapshot()
};

}  // namespace whitewater::raft::guest
