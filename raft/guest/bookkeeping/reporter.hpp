// Decides when, among the saves and messages of a call, the checkers learn of a guest's new status.
#pragma once

#include <cstddef>
#include <optional>

#include "raft/guest/adapter.hpp"
#include "raft/guest/bookkeeping/call.hpp"
#include "raft/guest/bookkeeping/disk.hpp"
#include "raft/guest/bookkeeping/observer.hpp"

namespace whitewater::raft::guest {

// A status comes only after the actions, and one call may hold several steps of a library. This
// class moves only changes of the server's memory, never an action:
//
// - A server leads from the first action that only a leader can make, or else from its status.
// - Entries are in the log before they are committed or applied, even if their save comes later.
// - A commit index counts once it is true, or once something relies on it.
//
// The last rule needs no guess about when the index rose. The only voter n1 appends entry 7, and
// raises its commit index to 7 before it saves. That has harmed nobody, so the checkers hear of it
// when the save has ended. But if n1 applies entry 7 before that, or tells a learner of the commit,
// they hear of it at that action, and object.
//
// A `position` counts in the call's actions, and names the one that is about to take effect.
class Reporter {
  public:
    // All arguments must outlive the reporter.
    Reporter(const Adapter& adapter, const RecordedCall& call, const Disk& disk, Observer& observer)
        : adapter_(adapter), call_(call), disk_(disk), observer_(observer) {}

    // Entries up to `last` were there, and committed, before the first start.
    void set_bootstrapped(Index last) { bootstrapped_ = last; }
    Index bootstrapped() const { return bootstrapped_; }

    // Sets the state machine, which knows which entries are really committed. Without one, every
    // reported commit index is believed.
    void attach(const StateMachine& machine) { machine_ = &machine; }

    void asked_to_change_members() { was_asked_ = true; }
    void begin_call() { shown_ = 0; }
    void saves(std::size_t position, const RecordedCall::Saving& saving);
    void sends(std::size_t position, const Outgoing& message);
    // Notes that the action at `position` applies an entry or a snapshot up to `index`.
    void relies_on(std::size_t position, Index index);
    void reports(const ww_status& status);
    // The writes up to `token` are durable, and so is the log up to `last`.
    void persisted(Token token, Index last);

  private:
    void show_changes(const ww_status& status, RecordedCall::Part changes);
    void show_log_up_to(const ww_status& status, Index index);
    Index first_hidden() const;
    void show_commit(const ww_status& status, Index relied_on);
    bool is_committed(Index index) const;
    Index first_entries() const;
    void show_members(const ww_status& status);
    void show_applied_members(const ww_status& status);
    void show_leader(const ww_status& status);
    std::optional<EntryId> source_of_members(const ww_status& status) const;
    bool may_have_passed_one_before(EntryId source, const ww_status& status) const;

    const Adapter& adapter_;
    const RecordedCall& call_;
    const Disk& disk_;
    Observer& observer_;
    const StateMachine* machine_ = nullptr;
    Index bootstrapped_;
    // The last of the entries that a new server may have written by itself, before any message.
    Index written_alone_;
    bool has_sent_ = false;
    bool was_asked_ = false;  // the server was asked to change the members
    Index claimed_;           // the commit index in the server's last status
    std::size_t shown_ = 0;   // the count of the call's changes that were reported
    Token durable_;
    Index durable_last_;
    Index settled_;  // the log was durable and committed up to here at the last status
    bool has_reported_ = false;
    Token own_vote_;  // the last save of a vote
    // True while the server leads in memory, but has done nothing as a leader, and its vote isn't
    // durable yet.
    bool waits_to_lead_ = false;
};

}  // namespace whitewater::raft::guest
