// Passes the administrator's requests to servers, replaces lost servers, and tracks members and
// leases.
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
    if (!leading || membership_.is_changing() || configuration().members().contains(node))
        return true;
    const raft::Index committed = view(*leading).committed;
    if (view(*leading).term_at(committed) != last_led_) return true;
    const raft::EntryId latest{last_led_, committed};
    if (!settings_.can_replace && is_unsafe_to_wipe(*this, node, *leading, latest)) return false;
    if (settings_.can_replace) joins_after_[node] = latest;
    const auto files = settings_.can_replace ? raft::files_with(last_led_, {}) : raft::SavedFiles{};
    world_.replace_machine(node, files, [&] { report_replaced(node); });
    return true;
}

void Cluster::report_replaced(NodeId node) {
    on_observation({.kind = raft::ObservationKind::replaced, .node = node});
}

// Tells the trace, the safety checkers, and the clients about a newly committed configuration.
void Cluster::members_changed() {
    const sim::Seq event = emitter_.emit_members(membership_.committed());
    safety_.members_committed(membership_.committed(), world_.now(), event);
    settings_.client.servers = configuration().voters();
    if (!settings_.client.readers.is_empty()) settings_.client.readers = configuration().members();
    for (const NodeId id : clients_) {
        client_of_[id.value]->use_servers(settings_.client.servers);
        client_of_[id.value]->use_readers(settings_.client.readers);
    }
    if (notified_ != nullptr) world_.call_at(world_.now(), *notified_, 0);
}

void Cluster::on_lease(NodeId node, std::optional<LocalTime> end) {
    leases_.erase(node);
    if (!end) return report_lease(node, {});
    report_moved_leases();
    leases_[node] = {*end, world_.true_time(node, *end)};
    report_lease(node, leases_[node].reported);
}

// Reports each lease again whose end has moved. A lease ends on its holder's clock, but the
// checkers need the true time, which changes when that clock jumps or drifts. Call this before each
// event that the checkers compare with the leases.
void Cluster::report_moved_leases() {
    for (auto& [holder, lease] : leases_) {
        const Time true_end = world_.true_time(holder, lease.end);
        if (true_end == std::max(lease.reported, world_.now())) continue;
        lease.reported = true_end;
        report_lease(holder, true_end);
    }
}

void Cluster::report_lease(NodeId node, Time end) {
    on_observation({.kind = raft::ObservationKind::leased,
                    .node = node,
                    .term = view(node).term,
                    .hash = static_cast<std::uint64_t>(end.us)});
}

}  // namespace whitewater::kv
