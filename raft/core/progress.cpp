// How replies move a follower's match and next index.
#include "raft/core/progress.hpp"

#include <algorithm>

namespace whitewater::raft {

void Progress::sent(Index last, std::uint64_t bytes) {
    if (state_ != State::replicating) {
        probe_sent_ = true;
        return;  // next_ moves with the reply
    }
    if (last < next_) return;  // a heartbeat
    inflight_.sent(last, bytes);
    next_ = raft::next(last);
}

void Progress::answered(LocalTime now, std::uint64_t round) {
    heard_ = now;
    round_acked_ = std::max(round_acked_, round);
}

// Only progress ends the probing. Otherwise, each pair of a repeated conflict and a repeated
// acknowledgement would make the leader send a whole window again, which brings more such pairs.
bool Progress::accepted(Index match) {
    const bool has_advanced = match > match_;
    if (!has_advanced) return false;
    match_ = match;
    inflight_.answered(match_);
    if (state_ != State::replicating || next_ <= match_) next_ = raft::next(match_);
    state_ = State::replicating;
    snapshot_ = {};
    return true;
}

bool Progress::rejected(Index rejected, Index hint) {
    if (state_ == State::snapshot) return false;
    const bool is_current =
        state_ == State::probing ? rejected == previous(next_) : rejected < next_;
    if (!is_current || rejected <= match_) return false;
    // next_ strictly decreases but stays above match_, so the search for the matching entry ends.
    next_ = std::clamp(hint, raft::next(match_), rejected);
    state_ = State::probing;
    probe_sent_ = false;
    inflight_.clear();
    return true;
}

[[gnu::noinline]] void Progress::begin_transfer(const Snapshot& snapshot) {
    state_ = State::snapshot;
    has_needed_snapshot_ = true;
    snapshot_ = snapshot;
    offset_ = 0;
    inflight_.clear();
    allow_probe();
}

// Only the first answer to the current chunk counts, so copies don't multiply.
void Progress::received(const InstallSnapshotReply& reply) {
    if (reply.snapshot != snapshot_.id() || reply.offset != offset_) return;
    if (reply.received == offset_ || reply.received >= snapshot_.bytes().size()) return;
    offset_ = reply.received;
    allow_probe();
}

}  // namespace whitewater::raft
