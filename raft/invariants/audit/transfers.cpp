// The rules for leadership transfers (§3.10), and for refusing commands.
#include "raft/invariants/audit/auditors.hpp"

namespace whitewater::raft::audit {

namespace {

void takes_over(const Step& step) {
    const Rule rule{step, "takes_over"};
    const auto* m = step.got<TimeoutNow>();
    for (const Message& sent : step.sent)
        if (const auto* request = std::get_if<RequestVote>(&sent))
            rule.require(request->is_transfer == (m != nullptr), "wrong_reason",
                         "was wrong about why it stands");
    if (m == nullptr || !step.has_heard_leader()) return;
    rule.require(step.after.term == (step.may_stand() ? next(m->term) : m->term), "wrong_term",
                 "ended in the wrong term",
                 sides(m->term.value + (step.may_stand() ? 1 : 0), step.after.term.value));
}

}  // namespace

void Transfers::check(const Step& step) {
    takes_over(step);
    if (!step.after.leads()) {
        successor_ = nobody;
        return;
    }
    if (step.is<Propose>()) takes_commands(step);
    transfer(step);
}

void Transfers::transfer(const Step& step) {
    const Rule rule{step, "transfer"};
    const NodeId before = successor_;
    const auto* request = std::get_if<TransferLeadership>(step.input);
    const NodeSet eligible = step.peers() & step.after.configuration.new_voters();
    if (request != nullptr && !is_in_progress() && eligible.contains(request->to)) {
        successor_ = request->to;
        heartbeats_ = 0;
    }
    if (step.has_timed_out() &&
        step.settings.heartbeat * ++heartbeats_ >= step.settings.election_max)
        successor_ = nobody;
    NodeId told = before;
    for (const Observation& said : step.effects.observations)
        if (said.kind == ObservationKind::transferring) told = said.peer;
    rule.require(told == successor_, "wrong_time",
                 "did not begin or end a transfer at the right time");

    const bool has_news = step.from == successor_ && step.has_said(ObservationKind::match_advanced);
    const bool is_due = is_in_progress() &&
                        (before == nobody || has_news || step.has_timed_out()) &&
                        step.raft.progress(successor_)->match() == step.after.last.index;
    rule.require(step.receivers_of(MessageKind::timeout_now) ==
                     (is_due ? NodeSet::of(successor_) : NodeSet()),
                 "timeout_now", "did not send timeout_now exactly when its successor was ready");
}

void Transfers::takes_commands(const Step& step) const {
    const Rule rule{step, "takes_commands"};
    const std::uint64_t uncommitted = step.before.last.index.value - step.before.commit.value;
    const bool is_overloaded = !is_in_progress() && uncommitted >= step.settings.uncommitted;
    rule.require(step.has_appended_command() != (is_in_progress() || is_overloaded), "wrong_answer",
                 "was wrong about whether it can take a command");
    rule.require(step.has_said(ObservationKind::overloaded) == is_overloaded, "overload",
                 "did not say whether it is overloaded");
}

}  // namespace whitewater::raft::audit
