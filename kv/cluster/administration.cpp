// Passes requests to servers, replaces lost ones, and follows members and leases.
#include "kv/cluster/cluster.hpp"

namespace whitewater::kv {

void Cluster::take_snapshot(NodeId node) {
    world_.call_process(node, [&] { replicas_[node.value]->take_snapshot(); });
}

void Cluster::ask(NodeId node, const raft::Input& request) {
    world_.call_process(node, [&] { replicas_[node.value]->step(request); });
}

// The new server starts in the term of the latest leader, so it follows no earlier one.
void Cluster::replace(NodeId node) {
    const std::optional<NodeId> leading = leader(configuration().members());
    if (!leading || membership_.is_changing() || configuration().members().contains(node)) return;
    const raft::Index committed = view(*leading).committed;
    if (view(*leading).term_at(committed) != last_led_) return;
    joins_after_[node] = {last_led_, committed};
    world_.replace_machine(node, raft::files_with(last_led_, {}), [&] {
        raft::Observation said;
        said.kind = raft::ObservationKind::replaced;
        said.node = node;
        on_observation(said);
    });
}

void Cluster::members_changed() {
    emitter_.emit_members(membership_.committed());
    settings_.client.servers = configuration().voters();
    for (const NodeId id : clients_) client_of_[id.value]->use_servers(settings_.client.servers);
    if (notified_ != nullptr) world_.call_at(world_.now(), *notified_, 0);
}

void Cluster::on_lease(NodeId node, std::optional<LocalTime> end) {
    leases_.erase(node);
    if (!end) return report_lease(node, {});
    report_moved_leases();
    leases_[node] = {*end, world_.true_time(node, *end)};
    report_lease(node, leases_[node].reported);
}

// The checkers need true times, and those move when a clock changes. Call this before each event
// that the checkers compare with the leases.
void Cluster::report_moved_leases() {
    for (auto& [holder, lease] : leases_) {
        const Time true_end = world_.true_time(holder, lease.end);
        if (true_end == std::max(lease.reported, world_.now())) continue;
        lease.reported = true_end;
        report_lease(holder, true_end);
    }
}

void Cluster::report_lease(NodeId node, Time end) {
    raft::Observation said;
    said.kind = raft::ObservationKind::leased;
    said.node = node;
    said.term = view(node).term;
    said.hash = static_cast<std::uint64_t>(end.us);
    on_observation(said);
}

}  // namespace whitewater::kv
