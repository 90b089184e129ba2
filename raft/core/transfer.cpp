// Leadership transfer (§3.10): the leader lets a successor catch up, and then start an election.
#include "raft/core/raft.hpp"

namespace whitewater::raft {

// From now on, the leader refuses commands. A repeated request doesn't extend that time.
void Raft::transfer_leadership(NodeId to) {
    auto* leading = std::get_if<Leader>(&role_);
    if (leading == nullptr || leading->transfer) return;
    if (!(peers_ & configuration().new_voters()).contains(to)) return;
    leading->transfer = Transfer{to, settings_.election_max};
    observe(ObservationKind::transferring).peer = to;
    hand_over(*leading);
}

// Voters don't wait for a lease in the successor's election. And TimeoutNow can arrive at any time,
// even after the leader has given up. So there are no leases in the rest of this term.
[[gnu::noinline]] void Raft::hand_over(Leader& leading) {
    const NodeId successor = leading.transfer->to;
    if (leading.followers[successor.value].match() < log_.last().index) return;
    leading.lease = {};
    send<TimeoutNow>(successor).term = hard_state_.term;
}

// Tries again at each heartbeat. After an election timeout, the leader gives up and takes commands.
void Raft::limit_transfer(Leader& leading) {
    if (!leading.transfer) return;
    Duration& time_left = leading.transfer->time_left;
    time_left = time_left - settings_.heartbeat;
    if (time_left > Duration{}) return hand_over(leading);
    leading.transfer.reset();
    observe(ObservationKind::transferring);
}

// The successor skips the pre-vote, which everybody would ignore.
void Raft::handle_timeout_now(NodeId from, const TimeoutNow& m) {
    if (accept_leader(from, m.term) && may_stand()) become_candidate(Occasion::transfer);
}

}  // namespace whitewater::raft
