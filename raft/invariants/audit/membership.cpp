// The rules for membership changes (§4).
#include "raft/invariants/audit/auditors.hpp"

namespace whitewater::raft::audit {

namespace {

// Returns the voters that a change should lead to next, once all new ones are learners.
NodeSet next_voters(NodeSet voters, const ChangeMembers& request) {
    const NodeSet target = request.target.voters();
    if (request.method == ChangeMembers::Method::joint) return target;
    if (const NodeId added = (target - voters).lowest(); added != nobody)
        voters.insert(added);
    else
        voters.erase((voters - target).lowest());
    return voters;
}

void leaves_joint(const Step& step) {
    Configuration expected = step.before.configuration;
    if (step.has_timed_out() && step.was_settled())
        expected = Configuration(expected.new_voters(), expected.learners());
    Rule{step, "leaves_joint"}.require(step.after.configuration == expected, "wrong_time",
                                       "did not leave a joint configuration at the right time");
}

}  // namespace

void Membership::check(const Step& step) {
    const Configuration& now = step.after.configuration;
    const bool is_learner = (now.members() - now.voters()).contains(step.settings.self);
    Rule{step, "learners"}.require(
        !step.after.follows() || (step.after.role == Role::learner) == is_learner, "wrong_role",
        "was wrong about whether it is a learner");
    if (!step.after.leads() || step.was_set_back) learners_.clear();
    if (!step.after.leads()) return;
    Rule{step, "changes_members"}.require(
        step.after.configured == step.before.configured || now != step.before.configuration,
        "no_change", "appended a configuration that changes nothing");
    if (const auto* request = std::get_if<ChangeMembers>(step.input))
        changes_members(step, *request);
    else
        leaves_joint(step);
    for (const NodeId id : step.new_peers()) {
        learners_.erase(id);
        Rule{step, "changes_members"}.require(
            step.was_elected() || step.raft.progress(id)->first_round() > step.before.read_round,
            "earlier_life", "would count what a new member had answered before it was added");
    }
    if (step.answer_of_follower() != nullptr && now.learners().contains(step.from))
        learners_[step.from].answered(step.raft.progress(step.from)->match(), step.after.last.index,
                                      step.now);
}

void Membership::changes_members(const Step& step, const ChangeMembers& request) const {
    const Configuration& before = step.before.configuration;
    const bool are_all_known = (request.target.voters() - before.members()).is_empty();
    const NodeSet voters = are_all_known ? next_voters(before.voters(), request) : before.voters();
    const bool is_joint =
        request.method == ChangeMembers::Method::joint && voters != before.voters();
    const Configuration next(voters, request.target.members(),
                             is_joint ? before.voters() : NodeSet());

    bool may_change =
        step.was_settled() && !before.is_joint() && !step.must_retire() && !step.was_transferring;
    for (const NodeId id : voters - before.voters())
        may_change = may_change && learners_.contains(id) &&
                     learners_.at(id).has_reached(step.now - step.settings.election_max);
    Rule{step, "changes_members"}.require(
        step.after.configuration == (may_change ? next : before),
        may_change ? "no_next_step" : "too_early",
        may_change ? "did not take the next step" : "changed them too early");
}

}  // namespace whitewater::raft::audit
