// Formats a run as text, with one event per line and one column per node.
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>

#include "kv/cluster/observers/membership.hpp"
#include "scenarios/explain/events/event_formatter.hpp"
#include "scenarios/export/event_filter.hpp"
#include "sim/base/text.hpp"
#include "sim/trace/files/json.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::tools {

struct ShowOptions : scenarios::EventFilter {
    std::size_t width = 0;  // lines are truncated to this many characters; 0: they are not
    std::size_t wrap = 0;   // lines are wrapped at this many characters; 0: they are not
    bool has_colors = false;
};

// Writes a heading with the scenario, then a line for each selected event: the time, the event's
// number, the roles and terms of the nodes after it, and what happened:
//
//      0.153500s     10  [L1] .1   .0   n1 becomes leader in term 1
//
// L leader, c candidate, p pre-candidate, . follower, o learner, z paused, x down, blank: not
// started. The number is the node's term. Brackets mark the node where the event happened. Control
// characters are escaped, because keys and values can contain anything. With `why`, the text also
// has each change of state and the reasons for lost messages.
// REQUIRES: filter_errors() returned nothing.
void write_events(const sim::Trace& trace, const ShowOptions& options, const sim::TextOut& out);

// Writes the same heading and columns, but only for the few lines of reasons_for() the event `why`.
// REQUIRES: the trace has that event.
void write_reasons(const sim::Trace& trace, const ShowOptions& options, const sim::TextOut& out);

// Returns L for a leader, . for a follower, o for a learner, and the first letter of other roles.
inline char glyph_of(std::string_view role) {
    if (role == "leader") return 'L';
    if (role == "follower" || role.empty()) return '.';
    if (role == "learner") return 'o';  // "l" would look like a leader
    return printable(role).front();
}

// Follows a trace from its beginning. Roles and terms come from the facts "role", "term", and "up".
// Whether a node runs comes from the simulator's events.
class Columns {
  public:
    // Makes a column for each node of the trace that is in `nodes`. If `nodes` is empty, all have
    // one. Keeps a reference to `names`, which are those of the trace.
    Columns(const sim::Trace& trace, const sim::Names& names, NodeSet nodes)
        : names_(names), notation_(kv::traits_in(trace)) {
        const auto add = [&](NodeId id) {
            if (is_node(id) && (nodes.is_empty() || nodes.contains(id))) nodes_.try_emplace(id);
        };
        for (const sim::Record& record : trace.records) add(record.node);
        for (const sim::Fact& fact : trace.facts) {
            add(fact.entity);
            if (names.fields().word(fact.field) == "term")
                width_ = std::max(width_, 1 + raft::term_text({fact.after}).size());
        }
        for (const auto& [id, node] : nodes_) width_ = std::max(width_, name_of(id).size());
    }

    void follow(const sim::Record& record) {
        using enum sim::Kind;
        const auto found = nodes_.find(record.node);
        if (found == nodes_.end()) return;
        Running& running = found->second.running;
        if (record.kind == boot || record.kind == resume) running = Running::up;
        if (record.kind == pause) running = Running::paused;
        if (record.kind == crash) running = Running::down;
    }

    void follow(const sim::Fact& fact) {
        const auto found = nodes_.find(fact.entity);
        if (found == nodes_.end()) return;
        Node& node = found->second;
        const std::string_view field = names_.fields().word(fact.field);
        if (field == "term") node.term = {fact.after};
        if (field == "up") node.running = fact.after == 0 ? Running::down : Running::up;
        if (field != "role") return;
        node.role = glyph_of(explain::word_in(names_.values_of_field(fact.field), fact.after));
        if (node.running == Running::not_yet) node.running = Running::up;
    }

    // Returns a row such as "[L3] .3   x   ", with brackets around the node `marked`.
    std::string cells(NodeId marked) const {
        std::string text;
        for (const auto& [id, node] : nodes_)
            text += fmt::format("{}{:<{}}{}", id == marked ? '[' : ' ', cell(node), width_,
                                id == marked ? ']' : ' ');
        return text;
    }

    // Returns the heading: the names of the nodes, aligned with the cells.
    std::string names() const {
        std::string text;
        for (const auto& [id, node] : nodes_) text += fmt::format(" {:<{}} ", name_of(id), width_);
        return text;
    }

  private:
    enum class Running : std::uint8_t { not_yet, up, paused, down };
    struct Node {
        Running running{};
        char role = '.';
        raft::Term term{};
    };

    static std::string cell(const Node& node) {
        if (node.running == Running::not_yet) return {};
        if (node.running == Running::down) return "x";
        return fmt::format("{}{}", node.running == Running::paused ? 'z' : node.role, node.term);
    }

    const sim::Names& names_;
    raft::TermNotation notation_;
    std::map<NodeId, Node> nodes_;
    std::size_t width_ = 2;  // of a cell without its brackets
};

}  // namespace whitewater::tools
