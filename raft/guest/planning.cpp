// Plans changes of members for adapters that ask for it, and retires a leader without a vote.
#include <algorithm>
#include <cstring>

#include "raft/guest/guest.hpp"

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
    std::stable_partition(changes.begin(), changes.end(), [leader](const ww_change& change) {
        const bool loses_vote = change.kind == WW_REMOVE || change.kind == WW_DEMOTE;
        return change.id != leader.value || !loses_vote;
    });
    return changes;
}

}  // namespace

Configuration Guest::reported_members() const {
    const ww_status& status = latest_status();
    if (status.members == nullptr) return configuration_of(members_);
    return configuration_of({status.members, status.member_count});
}

// This doesn't wait until the previous step is committed. The library must refuse a second change
// until then (§4.1), and that is worth testing.
void Guest::deliver_next_step(const Event& request) {
    const Configuration current = reported_members();
    if (current.is_joint()) return;  // the server leaves it by itself
    std::vector<ww_member> target(request.data.size() / sizeof(ww_member));
    std::memcpy(target.data(), request.data.data(), request.data.size());
    std::vector<ww_change> step =
        changes_between(current, configuration_of(target), settings_.self);
    if (step.empty()) return;
    const bool is_joint = request.peer != nobody;
    if (!is_joint) {
        step.resize(1);
        // A new voter begins as a learner (§4.2.1). The next step promotes it.
        if (step[0].kind == WW_ADD_VOTER && adapter_.supports(WW_SUPPORTS_LEARNERS))
            step[0].kind = WW_ADD_LEARNER;
    }
    call_step(
        {WW_CHANGE_STEP, view_of({step.data(), step.size() * sizeof(ww_change)}), 0, request.peer});
}

// n1 leads, and commits its own removal. By default, etcd's raft then refuses all commands, but its
// heartbeats still keep n2 and n3 from electing a leader. Its application has to end that. The
// successor may be down, so each further try names the next voter.
void Guest::retire_if_removed() {
    const ww_status& status = latest_status();
    if (status.role != WW_LEADER || now_us_ < next_retirement_us_) return;
    const NodeSet voters = reported_members().voters();
    if (voters.is_empty() || voters.contains(settings_.self) || !observer_.is_settled()) return;
    const NodeSet untried = voters - NodeSet::first(successor_.value);
    successor_ = (untried.is_empty() ? voters : untried).lowest();
    next_retirement_us_ = now_us_ + settings_.election_max.us;
    waiting_.push_back({{WW_TRANSFER_LEADERSHIP, {}, 0, successor_}, {}, {}});
}

}  // namespace whitewater::raft::guest
