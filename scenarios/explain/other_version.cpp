// Compares the versions of the failed server's last two starts.
#include "scenarios/explain/other_version.hpp"

#include <fmt/format.h>

#include <utility>

#include "kv/store/trace_schema.hpp"
#include "sim/faults/kinds.hpp"

namespace whitewater::kv {

std::optional<Sentence> start_in_other_version(const sim::Trace& trace) {
    if (trace.findings.empty() || trace.findings.front().servers.empty()) return std::nullopt;
    const sim::TraceFinding& finding = trace.findings.front();
    if (finding.name != "storage" && finding.name != "downgrade" && finding.name != "failure")
        return std::nullopt;
    const NodeId server = finding.servers.front();
    std::string_view previous;
    std::string_view version;
    sim::Seq start = 0;
    bool has_lost_power = false;
    for (const sim::Record& event : trace.records) {
        if (event.node != server) continue;
        if (event.kind == sim::Kind::crash) has_lost_power = is_power_loss(CrashStyle{event.label});
        if (event.kind != sim::Kind::boot) continue;
        previous = std::exchange(version, version_in(trace.details_of(event.seq)));
        start = event.seq;
    }
    if (previous.empty() || previous == version || has_lost_power) return std::nullopt;
    return Sentence{fmt::format("{} started with the {} version, on the disk of the {} one.",
                                name_of(server), version, previous),
                    {start}};
}

}  // namespace whitewater::kv
