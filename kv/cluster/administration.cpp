// Passes the administrator's requests to servers, and replaces lost servers.
#include "kv/cluster/cluster.hpp"

namespace whitewater::kv {

namespace {

// Returns true if it is unsafe to restart `node` with a blank disk, without its votes and entries.
// It could vote twice while another candidate or leader is still running. Or it could form a
// majority of an old configuration with servers that all lack `latest`, the leader's last committed
// entry, and elect one of them.
bool is_unsafe_to_wipe(const Cluster& cluster, NodeId node, NodeId leader, raft::EntryId latest) {
    NodeSet behind = cluster.world().lost_disks().all();
    for (const NodeId id : cluster.servers()) {
        const ServerView& view = cluster.view(id);
        const bool is_rival = view.role == raft::Role::candidate || view.role == raft::Role::leader;
        if (view.is_up && is_rival && id != leader) return true;
        if (view.durable < latest.index || view.term_at(latest.index) != latest.term)
            behind.insert(id);
    }
    return cluster.membership().was_ever_met_by(behind, node);
}

}  // namespace

void Cluster::take_snapshot(NodeId node) {
    if (is_being_forced()) return;
    world_.call_process(node, [&] { replicas_[node.value]->take_snapshot(); });
}

void Cluster::ask(NodeId node, const raft::Input& request) {
    if (is_being_forced()) return;
    world_.call_process(node, [&] { replicas_[node.value]->step(request); });
}

// Replaces the machine of a removed server by a new one. Does nothing while there is no leader, the
// members are changing, `node` is still a member, or the leader hasn't committed in the latest
// term. Returns false only if a blank disk would be unsafe.
//
// Our own Raft starts the new server in the term of the latest leader, so that it follows no
// earlier one. Other Rafts can't be given a term, so they get a blank disk, and only if
// is_unsafe_to_wipe() is false.
bool Cluster::replace(NodeId node) {
    const std::optional<NodeId> leading = leader(configuration().members());
    if (!leading || membership().is_changing() || configuration().members().contains(node))
        return true;
    const raft::Index committed = view(*leading).committed;
    const raft::EntryId latest{seen().last_led, committed};
    if (view(*leading).term_at(committed) != latest.term) return true;
    if (!settings_.can_replace && is_unsafe_to_wipe(*this, node, *leading, latest)) return false;
    if (settings_.can_replace) joins_after_[node] = latest;
    const auto files =
        settings_.can_replace ? raft::files_with(latest.term, {}) : raft::SavedFiles{};
    world_.replace_machine(node, files, [&] { monitor_->report_replaced(node); });
    return true;
}

}  // namespace whitewater::kv
