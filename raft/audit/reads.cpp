// The rules for reads without a log entry (§6.4).
#include <algorithm>

#include "raft/audit/auditors.hpp"

namespace whitewater::raft::audit {

void Reads::check(const Step& step) {
    if (step.settings.reads == ReadMode::local) return;  // it promises nothing
    if (step.was_elected()) answered_ = {};
    if (const auto round = step.round_of_follower())
        answered_[step.from.value] = std::max(answered_[step.from.value], *round);
    if (const auto* read = std::get_if<ReadRequest>(step.input))
        waiting_.push_back({read->id, step.before.commit, step.before.read_round + 1});
    if (step.after.leads()) read_rounds(step);
    read_index(step);
}

bool Reads::is_confirmed(const Step& step, std::uint64_t round) const {
    NodeSet witnesses = NodeSet::of(step.settings.self);
    for (const NodeId peer : step.peers())
        if (answered_[peer.value] >= round) witnesses.insert(peer);
    return step.is_majority(witnesses);
}

// Entries and heartbeats start a round for free. Other rounds cost messages, so only one of them
// may be in progress.
void Reads::read_rounds(const Step& step) const {
    const Rule rule{step, "read_rounds"};
    const std::uint64_t round = step.before.read_round;
    const bool is_needed = !waiting_.empty() && waiting_.back().round > round;
    const bool is_free = step.is<Propose>() || step.has_timed_out();
    const bool is_due = is_needed && (is_free || is_confirmed(step, round));
    if (step.after.read_round == round) return rule.require(!is_due, "let reads wait for a round");
    const bool is_retry = !waiting_.empty() && step.has_timed_out();
    rule.require(is_due || is_retry, "started a needless round");
    rule.require(is_free || step.has_asked_all_followers(),
                 "did not send the new round to everybody");
}

void Reads::read_index(const Step& step) {
    const Rule rule{step, "read_index"};
    const auto is_safe = [&](const Waiting& read) {
        const bool knows_commits = step.raft.log().matches({step.after.term, step.after.commit});
        return step.after.leads() && knows_commits && is_confirmed(step, read.round);
    };
    for (const ReadAnswer& answer : step.effects.reads) {
        rule.require(!waiting_.empty() && waiting_.front().id == answer.id,
                     "answered a read twice or out of order");
        const Waiting& read = waiting_.front();
        if (answer.answer == ReadAnswer::Answer::at_index)
            rule.require(is_safe(read) && answer.index >= read.commit,
                         "allowed a read that may be stale");
        else
            rule.require(!step.after.leads(), "refused a read although it leads");
        waiting_.pop_front();
    }
    rule.require(waiting_.empty() || (step.after.leads() && !is_safe(waiting_.front())),
                 "left a read without its answer");
}

}  // namespace whitewater::raft::audit
