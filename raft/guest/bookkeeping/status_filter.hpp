// Removes from a guest's status the parts that may be only half updated.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>

#include "raft/guest/bookkeeping/call.hpp"
#include "raft/guest/whitewater.h"

namespace whitewater::raft::guest {

// A library changes its term, its role, and its counts one after another, and a status can fall
// between any two: a thread is interrupted, or waits for a save. No other server sees that state,
// so it proves nothing. These three parts of a status count only once the server acts on them, or
// still reports them when it is idle:
//
// - An old role in a new term. n1 leads term 1, hears of term 2, sets its term, and signals a
//   channel before it steps down. Its status says that it leads term 2.
// - An old term after a new one was saved. n1 saves term 2, and sets its field when that has ended.
// - Old counts in a new role. n1 stands in term 2 before it has cleared the votes of term 1.
//
// The first two become a follower of the new term, because that role claims nothing.
class StatusFilter {
  public:
    // The facts about the server at the moment of a status.
    struct ServerFacts {
        std::int64_t now_us = 0;
        HardState saved;
        Term last_term;          // the term of the server's last entry
        bool is_waiting = true;  // the call goes on, or some thread waits for the disk
    };

    // `patience` is the time that a server with threads gets to update its role after its term, if
    // it has sent nothing in that term yet.
    StatusFilter(NodeId self, Duration patience) : self_(self), patience_us_(patience.us) {}

    void sends(const Outgoing& message);
    void stalls_until(std::int64_t end_us) { stall_end_us_ = std::max(stall_end_us_, end_us); }
    void filter(RecordedCall::Status& status, const ServerFacts& moment);

  private:
    NodeId self_;
    std::int64_t patience_us_;
    Term last_send_term_;            // the last term in which the server sent anything
    std::int64_t stall_end_us_ = 0;  // a thread stalls until then
    Term last_candidate_term_;       // the last term in which the server asked for votes
    Term last_leader_term_;  // the last term in which the server sent what only a leader sends
    // The term of the last status, if that was a leader's or a candidate's.
    std::optional<Term> claimed_term_;
    // The highest term that the server has reported or found on its disk.
    std::optional<Term> highest_term_;
    // The time since which the server says that it leads a new term, only because it led an earlier
    // one; nullopt if it doesn't.
    std::optional<std::int64_t> old_role_since_us_;
};

// Returns true if only a leader sends messages of this kind.
inline bool is_from_a_leader(MessageKind kind) {
    return kind == MessageKind::append_entries || kind == MessageKind::install_snapshot ||
           kind == MessageKind::timeout_now;
}

}  // namespace whitewater::raft::guest
