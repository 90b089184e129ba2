// Queries that the conditions of scenarios use.
#include <algorithm>

#include "kv/cluster/cluster.hpp"

namespace whitewater::kv {

NodeSet Cluster::up() const {
    NodeSet set;
    for (const NodeId id : servers_)
        if (view(id).is_up) set.insert(id);
    return set;
}

bool Cluster::is_leader(NodeId node) const {
    return view(node).is_up && view(node).role == raft::Role::leader;
}

std::optional<NodeId> Cluster::leader(NodeSet among) const {
    std::optional<NodeId> found;
    for (const NodeId id : among& servers_)
        if (is_leader(id) && (!found.has_value() || view(id).term > view(*found).term)) found = id;
    return found;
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

bool Cluster::is_converged() const {
    const std::optional<NodeId> leading = leader(configuration().voters());
    if (!leading || membership_.is_changing()) return false;
    const ServerView& model = view(*leading);
    for (const NodeId id : running_members()) {
        const ServerView& other = view(id);
        const bool agrees = other.term == model.term && other.last == model.last &&
                            other.committed == other.last && other.applied == other.last &&
                            other.hash == model.hash;
        if (!agrees || (id != *leading && is_leader(id))) return false;
    }
    return true;
}

void Cluster::check_converged() {
    safety_.converged(running_members(), world_.now(), emitter_.emit_converged());
    report_new_violations();
}

}  // namespace whitewater::kv
