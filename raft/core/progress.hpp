// A leader's knowledge of one follower, and how fast it sends entries to it.
#pragma once

#include <cstdint>
#include <optional>

#include "raft/core/message.hpp"
#include "raft/interface/types.hpp"
#include "sim/base/fifo.hpp"
#include "sim/base/time.hpp"

namespace whitewater::raft {

// The AppendEntries messages in flight: those that carry entries and have no reply yet. The window
// is bounded by count and by bytes, so that a slow follower is not flooded. The last message may
// exceed the bytes, or a large entry could never leave.
class InflightWindow {
  public:
    InflightWindow() = default;
    // REQUIRES: both are at least 1.
    explicit InflightWindow(std::uint32_t max_count, std::uint64_t max_bytes = UINT64_MAX)
        : max_count_(max_count), max_bytes_(max_bytes) {}

    bool is_full() const { return size() >= max_count_ || bytes_ >= max_bytes_; }
    std::size_t size() const { return messages_.size(); }
    // REQUIRES: !is_full(), and `last` is larger than in all earlier calls since clear().
    void sent(Index last, std::uint64_t bytes) {
        messages_.push_back({last, bytes});
        bytes_ += bytes;
    }
    // Removes all messages up to `match`. One reply also confirms the messages before it, so lost
    // replies leave nothing behind in the window.
    void answered(Index match) {
        for (; !messages_.empty() && messages_.front().last <= match; messages_.pop_front())
            bytes_ -= messages_.front().bytes;
    }
    void clear() { answered({number_limit}); }

  private:
    struct Sent {
        Index last;
        std::uint64_t bytes = 0;
    };
    Fifo<Sent> messages_;
    std::uint64_t bytes_ = 0;
    std::uint32_t max_count_ = 0;
    std::uint64_t max_bytes_ = 0;
};

// Measures how far a learner is behind, in rounds (§4.2.1, Figure 4.5). A round ends when the
// learner has everything that the leader had when the round began.
class CatchUp {
  public:
    // Records a reply. `last` is the end of the leader's log.
    void answered(Index match, Index last, LocalTime now) {
        if (match < goal_) return;
        has_all_of_ = match == last ? now : began_;
        began_ = now;
        goal_ = last;
    }
    // Returns true if the learner is known to have all that the leader had at `time`.
    bool has_reached(LocalTime time) const { return has_all_of_ >= time; }

  private:
    Index goal_;
    std::optional<LocalTime> began_;
    std::optional<LocalTime> has_all_of_;
};

// The state of one follower, as its leader sees it.
//
// While the leader is *probing*, it doesn't know where the two logs match. It sends one message at
// a time and waits for the reply or the next heartbeat. Once new entries are accepted, it is
// *replicating*: it sends without waiting for replies (§10.2.1), until one reports a conflict.
// If the leader no longer has the next entry, it sends a *snapshot*. Its chunks go one at a time,
// like probes.
//
// Invariants: match < next, and match never decreases.
class Progress {
  public:
    enum class State : std::uint8_t { probing, replicating, snapshot };

    Progress() = default;
    // Starts with a new leader that was elected at `elected` and whose log ends before `next`.
    // For a server that is added later, `first_round` is the read round that begins then.
    Progress(Index next, LocalTime elected, InflightWindow inflight, std::uint64_t first_round = 0)
        : next_(next), heard_(elected), first_round_(first_round), inflight_(std::move(inflight)) {}

    Index match() const { return match_; }  // the follower has the leader's log up to here, on disk
    Index next() const { return next_; }    // the next entry to send
    State state() const { return state_; }
    LocalTime heard() const { return heard_; }                  // the time of its last reply
    std::uint64_t round_acked() const { return round_acked_; }  // the last read round it answered
    std::uint64_t first_round() const { return first_round_; }
    std::size_t inflight() const { return inflight_.size(); }

    bool may_send() const {
        return state_ == State::replicating ? !inflight_.is_full() : !probe_sent_;
    }
    // Allows another probe, because a heartbeat is due and the last probe has no reply.
    void allow_probe() { probe_sent_ = false; }

    // Records a sent message whose last entry is at `last`; next() - 1 if it has no entries.
    void sent(Index last, std::uint64_t bytes = 0);

    // Records a reply of any kind, which arrived at `now` and answers read round `round`.
    void answered(LocalTime now, std::uint64_t round);

    // Records that the follower's log matches the leader's up to `match`. Returns true if match()
    // changed.
    bool accepted(Index match);

    // Records that the follower has a conflict at `rejected`. The next probe is at `hint`, or as
    // near as the invariants allow. Returns false, and changes nothing, if the reply is stale.
    bool rejected(Index rejected, Index hint);

    // Returns true if a log that begins after `base` doesn't reach back to what the follower has or
    // is receiving.
    bool needs_snapshot(Index base) const { return next_ <= base && snapshot_.last().index < base; }
    void begin_transfer(const Snapshot& snapshot);
    bool has_needed_snapshot() const { return has_needed_snapshot_; }
    const Snapshot& snapshot() const { return snapshot_; }
    std::uint64_t offset() const { return offset_; }  // of the next chunk
    // Goes on where the follower has stopped. That may be further back if it has restarted, or
    // further ahead if another leader began the transfer.
    void received(const InstallSnapshotReply& reply);

    // Moves the remembered times back, because the clock was set back by `by`.
    void rewind(Duration by) {
        heard_ = heard_ - by;
        catch_up_ = {};
    }

    CatchUp& catch_up() { return catch_up_; }
    const CatchUp& catch_up() const { return catch_up_; }

  private:
    Index match_;
    Index next_{1};
    State state_ = State::probing;
    bool probe_sent_ = false;
    bool has_needed_snapshot_ = false;
    LocalTime heard_;
    std::uint64_t first_round_ = 0;
    std::uint64_t round_acked_ = 0;
    InflightWindow inflight_;
    Snapshot snapshot_;  // empty in the other states
    std::uint64_t offset_ = 0;
    CatchUp catch_up_;  // only of learners
};

}  // namespace whitewater::raft
