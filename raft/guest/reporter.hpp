// Decides at which action of a call the checkers learn what its status says.
#pragma once

#include <cstddef>
#include <optional>

#include "raft/guest/adapter.hpp"
#include "raft/guest/call.hpp"
#include "raft/guest/disk.hpp"
#include "raft/guest/observer.hpp"

namespace whitewater::raft::guest {

// A status comes only after the actions, and one call may hold several steps of a library. So this
// class infers an order in which a correct server could have taken them. It moves only changes of
// the server's memory, never an action:
//
// - A server leads from the first action that only a leader can make, or else from its status.
// - A leader steps down as late as possible, so it has committed before.
// - Entries are in the log before they are committed or applied, even if their save comes later.
//
// `at` is the position of the action that is about to take effect.
class Reporter {
  public:
    // All must outlive the reporter.
    Reporter(const Adapter& adapter, const Call& call, const Disk& disk, Observer& observer)
        : adapter_(adapter), call_(call), disk_(disk), observer_(observer) {}

    // Entries up to `last` were there, and committed, before the first start.
    void set_bootstrapped(Index last) { bootstrapped_ = last; }
    Index bootstrapped() const { return bootstrapped_; }

    void begin_call() { shown_ = 0; }
    void saves(std::size_t at, const Call::Saving& saving);
    void sends(std::size_t at, const Outgoing& message);
    // The server applies an entry or a snapshot up to `index`.
    void relies_on(std::size_t at, Index index);
    void reports(const ww_status& status);
    // The writes up to `token` are durable, and so is the log up to `last`.
    void persisted(Token token, Index last);

  private:
    void show_changes(const ww_status& status, Call::Part changes);
    void show_log_up_to(const ww_status& status, Index index);
    Index first_hidden() const;
    void show_knowledge(const ww_status& status, Index commit);
    void show_members(const ww_status& status);
    std::optional<EntryId> source_of_members(const ww_status& status) const;
    bool may_have_passed_one_before(EntryId source, const ww_status& status) const;
    bool hears_a_leader() const;

    const Adapter& adapter_;
    const Call& call_;
    const Disk& disk_;
    Observer& observer_;
    Index bootstrapped_;
    std::size_t shown_ = 0;  // the count of the call's changes that were reported
    Token durable_;
    Index durable_last_;
    Index settled_;  // the log was durable and committed up to here at the last status
    bool has_reported_ = false;
    Token own_vote_;  // the last save of a vote
    // It leads in memory, but has done nothing as a leader, and its vote isn't durable yet.
    bool waits_to_lead_ = false;
};

}  // namespace whitewater::raft::guest
