// Prints the setup lines.
#include <fmt/format.h>

#include <array>

#include "scenarios/language/print/print.hpp"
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

std::string count_or_off(std::uint64_t count) {
    return count == 0 ? "off" : std::to_string(count);
}

struct Form {
    std::string_view statement;          // the first word of the line
    std::string (*print)(const Setup&);  // the rest
};

// In the order of Setting.
constexpr Form forms[] = {
    {"nodes", [](const Setup& s) { return std::to_string(s.nodes); }},
    {"learners", [](const Setup& s) { return std::to_string(s.learners); }},
    {"spares", [](const Setup& s) { return std::to_string(s.spares); }},
    {"clients", [](const Setup& s) { return std::to_string(s.clients); }},
    {"client", [](const Setup& s) { return "attempt " + to_text(s.attempt); }},
    {"client", [](const Setup& s) { return "timeout " + to_text(s.timeout); }},
    {"client",
     [](const Setup& s) { return fmt::format("transactions {}", on_or_off(s.transactions)); }},
    {"limit", [](const Setup& s) { return to_text(s.limit); }},
    {"seed", [](const Setup& s) { return std::to_string(s.seed); }},
    {"raft", [](const Setup& s) { return "election " + to_text(s.raft.election); }},
    {"raft", [](const Setup& s) { return "heartbeat " + to_text(s.raft.heartbeat); }},
    {"raft", [](const Setup& s) { return fmt::format("pre-vote {}", on_or_off(s.raft.pre_vote)); }},
    {"raft",
     [](const Setup& s) { return fmt::format("check-quorum {}", on_or_off(s.raft.check_quorum)); }},
    {"raft", [](const Setup& s) { return fmt::format("audit {}", on_or_off(s.raft.audit)); }},
    {"raft", [](const Setup& s) { return fmt::format("reads {}", word_for(s.raft.reads)); }},
    {"raft",
     [](const Setup& s) { return "snapshot-every " + count_or_off(s.raft.snapshot_every); }},
    {"raft", [](const Setup& s) { return fmt::format("keep {}", s.raft.keep); }},
    {"raft", [](const Setup& s) { return "chunk " + size_to_text(s.raft.chunk); }},
    {"raft", [](const Setup& s) { return fmt::format("batch {}", s.raft.batch); }},
    {"raft", [](const Setup& s) { return fmt::format("inflight {}", s.raft.inflight); }},
    {"raft",
     [](const Setup& s) { return "inflight-bytes " + size_to_text(s.raft.inflight_bytes); }},
    {"raft", [](const Setup& s) { return fmt::format("uncommitted {}", s.raft.uncommitted); }},
    {"raft",
     [](const Setup& s) { return "session-expiry " + count_or_off(s.raft.session_expiry); }},
    {"raft", [](const Setup& s) { return "drift-bound " + to_text(s.raft.drift_bound); }},
    {"network", [](const Setup& s) { return print_latency(s.network); }},
    {"network", [](const Setup& s) { return "loss " + to_text(s.network.loss); }},
    {"network", [](const Setup& s) { return "duplicate " + to_text(s.network.duplicate); }},
    {"network", [](const Setup& s) { return "reorder " + to_text(s.network.reorder); }},
    {"disk", [](const Setup& s) { return "sync " + to_text(s.disk.sync); }},
    {"disk", [](const Setup& s) { return fmt::format("crash {}", word_for(s.disk.crash)); }},
    {"clock", [](const Setup& s) { return "offset " + to_text(s.clock.offset); }},
    {"clock", [](const Setup& s) { return "drift " + to_text(s.clock.drift); }},
    {"liveness", [](const Setup& s) { return std::string(word_for(s.liveness)); }},
    {"mutation", [](const Setup& s) { return s.mutation ? print_text(*s.mutation) : ""; }},
    {"must", [](const Setup& s) { return print_must(s.must); }},
    {"log", [](const Setup&) { return std::string(); }},  // see log_phrase()
};
static_assert(std::size(forms) == static_cast<std::size_t>(Setting::log) + 1);

std::string print_setting(const Setup& setup, Setting setting) {
    return forms[static_cast<std::size_t>(setting)].print(setup);
}

}  // namespace

std::string_view statement_of(Setting setting) {
    return forms[static_cast<std::size_t>(setting)].statement;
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
    for (std::size_t i = 0; i < std::size(forms); ++i) {
        const auto setting = static_cast<Setting>(i);
        if (print_setting(setup, setting) != print_setting(defaults, setting)) {
            changed.push_back(setting);
        }
    }
    return changed;
}

}  // namespace whitewater::scenarios
