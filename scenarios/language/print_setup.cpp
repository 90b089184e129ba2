// Prints the setup lines.
#include <fmt/format.h>

#include <array>

#include "scenarios/language/print.hpp"
#include "scenarios/language/quantity.hpp"
#include "scenarios/language/vocabulary.hpp"

namespace whitewater::scenarios {

namespace {

std::string_view on_or_off(bool is_on) {
    return is_on ? "on" : "off";
}

std::string print_latency(const NetworkSettings& network) {
    std::string text = "latency " + to_text(network.latency);
    if (network.shape != LatencyShape::uniform) text += fmt::format(" {}", word_for(network.shape));
    return text;
}

std::string print_must(const std::optional<MustViolate>& must) {
    if (!must) return "";
    std::string properties = print_text(must->property);
    for (const std::string& alternative : must->alternatives)
        properties += " or " + print_text(alternative);
    return fmt::format("violate {} within {} seeds", properties, must->seeds);
}

std::string print_snapshot_interval(std::uint64_t entries) {
    return entries == 0 ? "snapshot-every off" : fmt::format("snapshot-every {}", entries);
}

// Prints one setting without the first word of its line.
std::string print_setting(const Setup& setup, Setting setting) {
    const RaftSettings& raft = setup.raft;
    switch (setting) {
        case Setting::nodes:
            return std::to_string(setup.nodes);
        case Setting::learners:
            return std::to_string(setup.learners);
        case Setting::spares:
            return std::to_string(setup.spares);
        case Setting::clients:
            return std::to_string(setup.clients);
        case Setting::client_attempt:
            return "attempt " + to_text(setup.attempt);
        case Setting::client_timeout:
            return "timeout " + to_text(setup.timeout);
        case Setting::limit:
            return to_text(setup.limit);
        case Setting::seed:
            return std::to_string(setup.seed);
        case Setting::raft_election:
            return "election " + to_text(raft.election);
        case Setting::raft_heartbeat:
            return "heartbeat " + to_text(raft.heartbeat);
        case Setting::raft_pre_vote:
            return fmt::format("pre-vote {}", on_or_off(raft.pre_vote));
        case Setting::raft_check_quorum:
            return fmt::format("check-quorum {}", on_or_off(raft.check_quorum));
        case Setting::raft_audit:
            return fmt::format("audit {}", on_or_off(raft.audit));
        case Setting::raft_reads:
            return fmt::format("reads {}", word_for(raft.reads));
        case Setting::raft_snapshot_every:
            return print_snapshot_interval(raft.snapshot_every);
        case Setting::raft_keep:
            return fmt::format("keep {}", raft.keep);
        case Setting::raft_chunk:
            return "chunk " + size_to_text(raft.chunk);
        case Setting::raft_batch:
            return fmt::format("batch {}", raft.batch);
        case Setting::raft_inflight:
            return fmt::format("inflight {}", raft.inflight);
        case Setting::raft_drift_bound:
            return "drift-bound " + to_text(raft.drift_bound);
        case Setting::network_latency:
            return print_latency(setup.network);
        case Setting::network_loss:
            return "loss " + to_text(setup.network.loss);
        case Setting::network_duplicate:
            return "duplicate " + to_text(setup.network.duplicate);
        case Setting::network_reorder:
            return "reorder " + to_text(setup.network.reorder);
        case Setting::disk_sync:
            return "sync " + to_text(setup.disk.sync);
        case Setting::disk_crash:
            return fmt::format("crash {}", word_for(setup.disk.crash));
        case Setting::clock_offset:
            return "offset " + to_text(setup.clock.offset);
        case Setting::clock_drift:
            return "drift " + to_text(setup.clock.drift);
        case Setting::liveness:
            return std::string(word_for(setup.liveness));
        case Setting::mutation:
            return setup.mutation ? print_text(*setup.mutation) : "";
        case Setting::must:
            return print_must(setup.must);
        case Setting::log:  // see log_phrase()
            return "";
    }
    return "";
}

// The first word of each setting's line, in the order of the enumeration.
constexpr auto statements = std::to_array<std::string_view>(
    {"nodes", "learners", "spares", "clients", "client",   "client",   "limit",   "seed",
     "raft",  "raft",     "raft",   "raft",    "raft",     "raft",     "raft",    "raft",
     "raft",  "raft",     "raft",   "raft",    "network",  "network",  "network", "network",
     "disk",  "disk",     "clock",  "clock",   "liveness", "mutation", "must",    "log"});
static_assert(statements.size() == static_cast<std::size_t>(Setting::log) + 1);

}  // namespace

std::string_view statement_of(Setting setting) {
    return statements[static_cast<std::size_t>(setting)];
}

Phrase phrase_of(const Setup& setup, const std::set<Setting>& settings) {
    Phrase phrase;
    for (const Setting setting : settings) {
        const std::string text = print_setting(setup, setting);
        if (text.empty()) continue;
        phrase.statement = statement_of(setting);
        phrase.body += (phrase.body.empty() ? "" : " ") + text;
    }
    return phrase;
}

std::string print_terms(const std::vector<std::uint64_t>& terms) {
    std::string text = "terms";
    for (const std::uint64_t term : terms) text += fmt::format(" {}", term);
    return text;
}

Phrase log_phrase(NodeSet owners, const std::vector<std::uint64_t>& terms) {
    std::string text;
    while (!owners.is_empty()) {
        Range<NodeId> range(owners.lowest());
        while (owners.contains(NodeId{range.max.value + 1})) ++range.max.value;
        // Three nodes or more are written as a range.
        if (range.max.value < range.min.value + 2) range.max = range.min;
        text += print_range(range) + " ";
        for (NodeId id = range.min; id <= range.max; ++id.value) owners.erase(id);
    }
    return {"log", text + print_terms(terms), ""};
}

std::vector<Setting> changed_settings(const Setup& setup) {
    const Setup defaults;
    std::vector<Setting> changed;
    for (std::size_t i = 0; i < statements.size(); ++i) {
        const auto setting = static_cast<Setting>(i);
        if (print_setting(setup, setting) != print_setting(defaults, setting)) {
            changed.push_back(setting);
        }
    }
    return changed;
}

}  // namespace whitewater::scenarios
