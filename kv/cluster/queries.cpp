// Queries that the conditions of scenarios use.
#include <algorithm>

#include "kv/cluster/cluster.hpp"

namespace whitewater::kv {

NodeSet Cluster::up() const {
    NodeSet running;
    for (const NodeId id : servers_)
        if (view(id).is_up) running.insert(id);
    return running;
}

bool Cluster::is_leader(NodeId node) const {
    return view(node).is_up && view(node).role == raft::Role::leader;
}

std::optional<NodeId> Cluster::leader(NodeSet among) const {
    std::optional<NodeId> latest;
    for (const NodeId id : among& servers_)
        if (is_leader(id) && (!latest.has_value() || view(id).term > view(*latest).term))
            latest = id;
    // A server whose log we can't see may report no terms. If n1 is cut off but still believes that
    // it leads, and n2 was elected later, the result must be n2.
    const bool lacks_terms =
        latest && settings_.traits.hides_log && view(*latest).term == raft::Term{};
    if (lacks_terms && among.contains(last_elected_) && is_leader(last_elected_))
        return last_elected_;
    return latest;
}

std::uint32_t Cluster::leader_count() const {
    std::uint32_t count = 0;
    for (const NodeId id : servers_)
        if (is_leader(id)) ++count;
    return count;
}

bool Cluster::log_holds(NodeId node, std::string_view value) const {
    const std::vector<raft::EntryId>& entries = operations_.entries_writing(value);
    return std::any_of(entries.begin(), entries.end(), [this, node](raft::EntryId entry) {
        return view(node).term_at(entry.index) == entry.term;
    });
}

bool Cluster::has_committed(NodeId node, std::string_view value) const {
    const std::vector<raft::EntryId>& entries = operations_.entries_writing(value);
    return std::any_of(entries.begin(), entries.end(), [this, node](raft::EntryId entry) {
        return entry.index <= view(node).committed && view(node).term_at(entry.index) == entry.term;
    });
}

const Store* Cluster::store(NodeId node) const {
    const Replica* replica = replicas_[node.value];
    return replica == nullptr ? nullptr : &replica->store();
}

// Returns true if an election timeout has passed since the last election or change of members. By
// then, a leader has done all that it does without a client, such as appending its no-op.
bool Cluster::has_settled() const {
    return world_.now() >= unsettled_at_ + settings_.raft.election_min;
}

bool Cluster::has_idle_leader() const {
    if (settings_.traits.hides_log) return false;
    const std::optional<NodeId> leading = leader(servers_);
    return leading && has_settled() && view(*leading).last == view(*leading).inherited();
}

std::optional<NodeId> Cluster::lasting_leader() const {
    if (has_idle_leader()) return leader(servers_);
    if (membership_.is_changing()) return std::nullopt;
    return leader(has_settled() ? configuration().members() : configuration().voters());
}

NodeSet Cluster::converging_members() const {
    if (!has_idle_leader()) return running_members();
    return running_members() & membership_.used_by(*leader(servers_)).members();
}

// Returns true if a leader exists, and each member that must converge is in its term, has caught up
// with it, and doesn't lead as well. A follower has caught up if it has the leader's log and state,
// and has applied all of that log. Less is required if we can't see the logs, or if the leader has
// appended nothing in its term, because it then can't commit the entries that it inherited.
bool Cluster::is_converged() const {
    return is_converged_except({});
}

bool Cluster::is_converged_except(NodeSet excused) const {
    const bool is_idle = has_idle_leader();
    const std::optional<NodeId> leading = lasting_leader();
    if (!leading) return false;
    const ServerView& leader_view = view(*leading);
    const auto has_caught_up = [&](const ServerView& member) {
        if (settings_.traits.hides_log) return member.applied == leader_view.committed;
        // A follower may keep further entries from an earlier leader, because an idle leader sends
        // none that would replace them.
        if (is_idle)
            return member.term_at(leader_view.last) == leader_view.term_at(leader_view.last) &&
                   member.applied >= leader_view.applied;
        return member.last == leader_view.last && member.applied == member.last &&
               member.hash == leader_view.hash;
    };
    for (const NodeId id : converging_members() - excused) {
        if (view(id).term != leader_view.term || !has_caught_up(view(id))) return false;
        if (id != *leading && is_leader(id)) return false;
    }
    return true;
}

void Cluster::check_converged() {
    const NodeSet compared = running_members() - world_.damaged_machines();
    safety_.converged(compared, world_.now(), emitter_.emit_converged());
    report_new_violations();
}

}  // namespace whitewater::kv
