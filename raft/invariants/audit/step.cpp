// Questions about a step.
#include "raft/invariants/audit/step.hpp"

#include <algorithm>

#include "raft/invariants/safety/checkers.hpp"

namespace whitewater::raft::audit {

namespace {

// Returns true if the server leads, and a reply answers what it has sent to a current follower.
bool is_current(const Step& step, Term term, std::uint64_t round) {
    return step.after.leads() && step.peers().contains(step.from) && term == step.after.term &&
           round >= step.raft.progress(step.from)->first_round();
}

}  // namespace

State State::of(const Raft& raft) {
    return {raft.role(),
            raft.term(),
            raft.hard_state().vote,
            raft.leader(),
            raft.log().last(),
            raft.commit(),
            raft.durable(),
            raft.read_round(),
            raft.deadline(),
            raft.log().base().index,
            raft.snapshot().last().index,
            raft.configuration(),
            raft.configurations().latest().id.index};
}

const AppendEntriesReply* Step::answer_of_follower() const {
    const auto* m = got<AppendEntriesReply>();
    const bool counts = m != nullptr && m->outcome != AppendOutcome::stale_term &&
                        is_current(*this, m->term, m->read_round);
    return counts ? m : nullptr;
}

std::optional<std::uint64_t> Step::round_of_follower() const {
    if (const AppendEntriesReply* m = answer_of_follower()) return m->read_round;
    const auto* m = got<InstallSnapshotReply>();
    if (m != nullptr && is_current(*this, m->term, m->read_round)) return m->read_round;
    return std::nullopt;
}

bool Step::has_asked_all_followers() const {
    return (receivers_of(MessageKind::append_entries) |
            receivers_of(MessageKind::install_snapshot)) == peers();
}

NodeSet Step::receivers_of(MessageKind kind) const {
    NodeSet receivers;
    for (const Outgoing& outgoing : effects.messages)
        if (outgoing.kind == kind) receivers.insert(outgoing.to);
    return receivers;
}

NodeSet Step::new_peers() const {
    return was_elected() ? peers() : peers() - before.configuration.members();
}

bool Step::is_majority(NodeSet nodes) const {
    return raft::is_majority(nodes, after.configuration);
}

bool Step::may_stand() const {
    NodeSet needed = after.configuration.voters();
    if (after.configured > after.commit)
        needed =
            needed | raft.configurations().at(previous(after.configured)).configuration.voters();
    return needed.contains(settings.self) && after.last >= settings.joins_after;
}

bool Step::was_settled() const {
    return before.leads() && before.commit >= before.configured &&
           raft.log().matches({before.term, before.commit});
}

bool Step::must_retire() const {
    return was_settled() && !before.configuration.voters().contains(settings.self);
}

bool Step::has_said(ObservationKind kind) const {
    return std::any_of(effects.observations.begin(), effects.observations.end(),
                       [kind](const Observation& said) { return said.kind == kind; });
}

bool Step::has_timed_out() const {
    return is<DeadlinePassed>() && now >= before.deadline;
}

bool Step::has_heard_leader() const {
    if (const auto* m = got<TimeoutNow>()) return m->term >= before.term;
    if (const auto* m = got<InstallSnapshot>()) return m->term >= before.term;
    const auto* m = got<AppendEntries>();
    return m != nullptr && m->term >= before.term;
}

bool Step::has_granted_vote() const {
    const auto* m = reply<RequestVoteReply>();
    return m != nullptr && m->kind == VoteKind::vote && m->answer == VoteAnswer::granted;
}

}  // namespace whitewater::raft::audit
