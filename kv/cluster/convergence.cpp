// Compares the views of the members with that of their leader.
#include "kv/cluster/convergence.hpp"

namespace whitewater::kv {

namespace {

// Returns true if an election timeout has passed since the last election or change of members. By
// then, a leader has done all that it does without a client, such as appending its no-op.
bool has_settled(const Cluster& cluster) {
    return cluster.world().now() >=
           cluster.seen().unsettled_at + cluster.settings().raft.election_min;
}

}  // namespace

bool has_idle_leader(const Cluster& cluster) {
    if (cluster.settings().traits.hides_log) return false;
    const std::optional<NodeId> leading = cluster.leader(cluster.servers());
    if (!leading || !has_settled(cluster)) return false;
    return cluster.view(*leading).last == cluster.view(*leading).inherited();
}

std::optional<NodeId> lasting_leader(const Cluster& cluster) {
    if (has_idle_leader(cluster)) return cluster.leader(cluster.servers());
    if (cluster.membership().is_changing()) return std::nullopt;
    const raft::Configuration& committed = cluster.configuration();
    return cluster.leader(has_settled(cluster) ? committed.members() : committed.voters());
}

NodeSet converging_members(const Cluster& cluster) {
    if (!has_idle_leader(cluster)) return cluster.running_members();
    const NodeId leader = *cluster.leader(cluster.servers());
    return cluster.running_members() & cluster.membership().used_by(leader).members();
}

// A follower has caught up if it has the leader's log and state, and has applied all of that log.
// Less is required if we can't see the logs, or if the leader has appended nothing in its term,
// because it then can't commit the entries that it inherited.
bool is_converged(const Cluster& cluster, NodeSet excused) {
    const bool is_idle = has_idle_leader(cluster);
    const std::optional<NodeId> leading = lasting_leader(cluster);
    if (!leading) return false;
    const ServerView& leader_view = cluster.view(*leading);
    const auto has_caught_up = [&](const ServerView& member) {
        if (cluster.settings().traits.hides_log) return member.applied == leader_view.committed;
        // A follower may keep further entries from an earlier leader, because an idle leader sends
        // none that would replace them.
        if (is_idle)
            return member.term_at(leader_view.last) == leader_view.term_at(leader_view.last) &&
                   member.applied >= leader_view.applied;
        return member.last == leader_view.last && member.applied == member.last &&
               member.hash == leader_view.hash;
    };
    return (converging_members(cluster) - excused).all_of([&](NodeId id) {
        return cluster.view(id).term == leader_view.term && has_caught_up(cluster.view(id)) &&
               (id == *leading || !cluster.is_leader(id));
    });
}

}  // namespace whitewater::kv
