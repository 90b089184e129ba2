// Shows which server ran which version before a failure.
#include <fmt/format.h>

#include <map>
#include <span>

#include "kv/store/trace_schema.hpp"
#include "scenarios/report/markdown/sections.hpp"
#include "scenarios/explain/events/words.hpp"

namespace whitewater::scenarios {

std::string version_table(const RecordedRun& run, sim::Seq last) {
    struct Running {
        std::string_view version;
        std::string since;
    };
    std::map<NodeId, Running> servers;
    for (const sim::Record& event : std::span(run.trace.records).first(last)) {
        if (event.kind != sim::Kind::boot) continue;
        const std::string_view version = kv::version_in(run.trace.details_of(event.seq));
        if (version.empty() || servers[event.node].version == version) continue;
        const bool is_first_start = event.a == 1;
        servers[event.node] = {
            version, is_first_start ? "the beginning" : time_with_six_decimals(event.time)};
    }
    if (servers.empty()) return {};
    std::string table = "|Server|Version at the failure|Since|\n|---|---|---|\n";
    for (const auto& [server, running] : servers)
        table += fmt::format("|{}|{}|{}|\n", name_of(server), running.version, running.since);
    return table;
}

}  // namespace whitewater::scenarios
