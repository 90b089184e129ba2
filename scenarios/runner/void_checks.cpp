// Finds the lost disks of a run or a trace, and describes them.
#include "scenarios/runner/void_checks.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

namespace whitewater::scenarios {

namespace {

std::string reason_for(const sim::LostDisks& lost, NodeSet servers) {
    if (lost.all().is_empty() || lost.spare_a_majority_of(servers)) return {};
    std::vector<std::string> causes;
    if (!lost.wiped.is_empty()) causes.push_back("wiped: " + names_of(lost.wiped));
    if (!lost.rotten.is_empty()) causes.push_back("rotten log: " + names_of(lost.rotten));
    return fmt::format("no majority has intact disks ({})", fmt::join(causes, "; "));
}

NodeSet named_in(std::string_view fault, NodeSet servers) {
    const std::string words = fmt::format("{} ", fault);
    NodeSet named;
    for (const NodeId id : servers)
        if (words.find(fmt::format(" {} ", name_of(id))) != std::string::npos) named.insert(id);
    return named;
}

}  // namespace

std::string void_reason(const kv::Cluster& cluster) {
    return reason_for(cluster.world().lost_disks(), cluster.servers());
}

std::string void_reason(const sim::Trace& trace) {
    NodeSet servers;
    for (const sim::Record& event : trace.records)
        if (event.kind == sim::Kind::boot && is_node(event.node)) servers.insert(event.node);
    sim::LostDisks lost;
    for (const sim::Trace::TextOf& each : trace.texts) {
        if (trace.records[each.seq - 1].kind != sim::Kind::fault_on) continue;
        const NodeSet nodes = named_in(each.text, servers);
        for (const MachineFault& fault :
             {MachineFault(Wipe{}), MachineFault(DiskRots{DiskRots::Area::log}),
              MachineFault(DiskRots{DiskRots::Area::snapshot})})
            if (each.text == to_text(fault, names_of(nodes))) lost.add(nodes, fault);
    }
    return reason_for(lost, servers);
}

std::string void_line(const std::string& reason) {
    return reason.empty() ? "" : fmt::format("  void: {}, because {}\n", void_checks, reason);
}

nlohmann::ordered_json void_json(const std::string& reason) {
    auto list = nlohmann::ordered_json::array();
    if (reason.empty()) return list;
    for (const char* check : {"durability", "recovery"})
        list.push_back({{"check", check}, {"reason", reason}});
    return list;
}

}  // namespace whitewater::scenarios
