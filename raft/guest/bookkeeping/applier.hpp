// Follows which entries a server has applied, and offers it snapshots of the result.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/guest/bookkeeping/context.hpp"

namespace whitewater::raft::guest {

// This class serves an adapter that passes its commands to our state machine. OwnState overrides
// the virtual functions for one that brings its own.
//
// An adapter may apply a command before it saves the entry, and need not know its index. So each
// command is *unmatched* at first, until somebody needs to know its entry.
class Applier {
  public:
    // Says why an applied command is not the next one in the log.
    struct Mismatch {
        const char* variant = "";
        std::string sentence;
    };

    explicit Applier(Context& context) : context_(context) {}
    virtual ~Applier() = default;

    // These three implement the callbacks apply(), restore(), and state() of whitewater.h.
    void apply(std::uint64_t index, ByteView command);
    void restore(Index index, ByteView state);
    ByteView state_at(Index index);

    // Finds the log entries of the applied commands. Returns why one has none, or nullopt if all
    // have.
    std::optional<Mismatch> match_applied_entries();
    // Finds the log entries of the applied commands, and fails the run if one has none.
    void require_applied_entries();
    // Adds an action that applies the next entries without a command, up to `end`.
    void apply_non_commands(Index end) { apply_non_commands_in(context_.disk.log(), end); }
    // Returns the last index up to `end` that apply_non_commands() would reach.
    virtual Index skip_non_commands(const Log& log, Index end) const;

    // Returns the applied index, including commands that are recorded but haven't taken effect yet.
    Index applied() const { return applied_; }
    // Sets the applied index of a server whose log we can't see, so there are no entries to follow.
    void jump_to(Index applied) { applied_ = offered_snapshot_ = applied; }
    // Catches up with the applied index that the server reports at the end of a call.
    virtual void follow_status(Index applied);
    void remember_reported(Index applied) { reported_applied_ = applied; }

    void take_snapshot(Index index);
    // Lets the next take_snapshot() bring the latest offer again, because that has gone to waste.
    void snapshot_failed() { is_offer_wasted_ = true; }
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
    // Notes that the server has applied the entry at applied(). Returns the kind that our state
    // machine should see.
    virtual EntryKind pass(const Log& log) { return log.at(applied_).kind; }

    Context& context() const { return context_; }
    Index reported_applied() const { return reported_applied_; }

  private:
    std::optional<Mismatch> find_entry(RecordedCall::Applying& applying);
    std::optional<Mismatch> find_entry_in(const Log& log, RecordedCall::Applying& applying);
    RecordedCall::Part apply_non_commands_up_to(const Log& log, Index end);
    void apply_non_commands_in(const Log& log, Index end);
    // Returns the log that has the last applied entry, although a snapshot may have replaced it.
    const Log& applied_log() const;
    bool has_applied(Index index) const;

    Context& context_;
    Index reported_applied_;  // the applied index in the server's last status
    // The applied commands whose entries are unknown, as positions in RecordedCall::actions.
    std::vector<std::size_t> unmatched_commands_;
    Index applied_;
    Term applied_term_;
    Index last_command_;
    ConfigurationLog configurations_{ConfigurationEntry{}};  // the IDs of the applied ones
    Snapshot last_state_copy_;                               // the latest result of state_at()
    std::optional<Snapshot> early_snapshot_;  // waits until the server has applied its index
    Index offered_snapshot_;  // the index of the last snapshot offered with WW_SNAPSHOT_TAKEN
    Snapshot latest_offer_;
    bool is_offer_wasted_ = false;
    Index wanted_snapshot_;  // the index last passed to take_snapshot()
};

}  // namespace whitewater::raft::guest
