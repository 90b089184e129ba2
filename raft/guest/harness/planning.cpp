// Compares the members that a server reports with those that it should have.
#include "raft/guest/harness/planning.hpp"

#include <algorithm>

namespace whitewater::raft::guest {

namespace {

// Returns all differences, in an order in which they can be made one by one. New voters come first,
// so no step leaves the cluster without one. The leader comes last, so it can finish the others.
std::vector<ww_change> changes_between(const Configuration& from, const Configuration& to,
                                       NodeId leader) {
    std::vector<ww_change> changes;
    const auto add = [&changes](NodeSet servers, std::uint32_t kind) {
        for (const NodeId id : servers) changes.push_back({id.value, kind});
    };
    add(to.voters() & from.learners(), WW_PROMOTE);
    add(to.voters() - from.members(), WW_ADD_VOTER);
    add(to.learners() - from.members(), WW_ADD_LEARNER);
    add(from.members() - to.members(), WW_REMOVE);
    add(from.voters() & to.learners(), WW_DEMOTE);
    std::ranges::stable_partition(changes, [leader](const ww_change& change) {
        const bool loses_vote = change.kind == WW_REMOVE || change.kind == WW_DEMOTE;
        return change.id != leader.value || !loses_vote;
    });
    return changes;
}

}  // namespace

Configuration reported_members(const Context& context) {
    return context.observer.configuration_in(context.latest_status());
}

// Returns the next changes of members toward `target`, even if the previous one isn't committed.
// The library must refuse a second change until then (§4.1), and that is worth testing.
std::vector<ww_change> next_changes(const Context& context, const Configuration& target,
                                    ChangeMembers::Method method) {
    const Configuration current = reported_members(context);
    if (current.is_joint()) return {};  // the server leaves a joint configuration by itself
    std::vector<ww_change> changes = changes_between(current, target, context.settings.self);
    if (changes.empty() || method == ChangeMembers::Method::joint) return changes;
    changes.resize(1);
    // A new voter begins as a learner (§4.2.1). The next step promotes it.
    if (changes[0].kind == WW_ADD_VOTER && context.adapter.supports(WW_SUPPORTS_LEARNERS))
        changes[0].kind = WW_ADD_LEARNER;
    return changes;
}

// Chooses to whom a removed leader should hand over. n1 leads, and commits its own removal. By
// default, etcd's raft then refuses all commands, but its heartbeats still keep n2 and n3 from
// electing a leader. Its application has to end that. The successor may be down, so each further
// try names the next voter.
NodeId successor_of_removed_leader(const Context& context, NodeId last_tried) {
    if (context.latest_status().role != WW_LEADER || !context.observer.is_settled()) return nobody;
    const NodeSet voters = reported_members(context).voters();
    if (voters.is_empty() || voters.contains(context.settings.self)) return nobody;
    const NodeSet untried = voters - NodeSet::first(last_tried.value);
    return (untried.is_empty() ? voters : untried).lowest();
}

}  // namespace whitewater::raft::guest
