// Finds the lost disks of a run or a trace, and describes them.
#include "scenarios/verdict/void_checks.hpp"

#include <fmt/format.h>

#include "kv/cluster/observers/offline.hpp"
#include "raft/invariants/judge/table.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::scenarios {

namespace {

NodeSet intact_despite(const sim::LostDisks& lost) {
    return NodeSet::first(max_nodes) - lost.all();
}

std::optional<Exemption> exemption_for(const sim::LostDisks& lost, const kv::Membership& members) {
    if (lost.all().is_empty() || members.is_met_by(intact_despite(lost))) return {};
    std::vector<std::string> causes;
    if (!lost.wiped.is_empty()) causes.push_back("wiped: " + names_of(lost.wiped));
    if (!lost.rotten.is_empty()) causes.push_back("corrupt log: " + names_of(lost.rotten));
    return Exemption{id_of(ExemptionKind::lost_disks), void_checks,
                     fmt::format("no majority has intact disks ({})", fmt::join(causes, "; "))};
}

}  // namespace

bool has_intact_majority(const kv::Cluster& cluster) {
    return cluster.membership().is_met_by(intact_despite(cluster.world().lost_disks()));
}

std::optional<Exemption> void_exemption(const kv::Cluster& cluster) {
    return exemption_for(cluster.world().lost_disks(), cluster.membership());
}

std::optional<Exemption> void_exemption(const sim::Trace& trace) {
    kv::ObservationDecoder decoder(trace);
    kv::ServerViews views;
    kv::Membership members(kv::configuration_at(trace, 0));
    members.declare_traits(kv::traits_in(trace));
    sim::LostDisks lost;
    for (const sim::Record& event : trace.records) {
        if (const auto said = decoder.observation(event)) {
            views.follow(*said);
            members.follow(*said, views[said->node]);
            if (said->kind == raft::ObservationKind::replaced) lost.remove(said->node);
        }
        if (event.kind == sim::Kind::file_damaged && is_node(event.node))
            lost.add(NodeSet::of(event.node), DiskRots{});
        if (event.kind != sim::Kind::fault_on) continue;
        const std::optional<sim::Fault> fault = sim::fault_of(trace, event.seq);
        const auto* on = fault ? std::get_if<sim::OnMachines>(&*fault) : nullptr;
        if (on != nullptr && is_permanent(on->fault)) lost.add(on->nodes, on->fault);
        if (on != nullptr && std::holds_alternative<DiskRestore>(on->fault))
            for (const NodeId id : on->nodes) lost.remove(id);
    }
    return exemption_for(lost, members);
}

}  // namespace whitewater::scenarios
