// The columns that show the role and term of each node.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "sim/trace.hpp"
#include "sim/trace/names.hpp"

namespace whitewater::tools {

// Follows a trace from its beginning. Roles and terms come from the facts "role", "term", and "up".
// Whether a node runs comes from the simulator's events. Keeps a reference to the trace.
class Columns {
  public:
    // Makes a column for each node of the trace that is in `nodes`. If `nodes` is empty, all have
    // one.
    Columns(const sim::Trace& trace, NodeSet nodes);

    void follow(const sim::Record& record);
    void follow(const sim::Fact& fact);

    // Returns a row such as "[L3] .3   x   ", with brackets around the node `at`.
    std::string cells(NodeId at) const;
    // Returns the heading: the names of the nodes, aligned with the cells.
    std::string names() const;

  private:
    enum class Running : std::uint8_t { not_yet, up, paused, down };
    struct Node {
        Running running{};
        char role = '.';
        std::uint64_t term = 0;
    };
    void add(NodeId id, NodeSet wanted);
    std::string cell(const Node& node) const;

    sim::Names names_of_;
    std::optional<std::uint64_t> role_field_;
    std::optional<std::uint64_t> term_field_;
    std::optional<std::uint64_t> up_field_;
    std::map<NodeId, Node> nodes_;
    std::size_t width_ = 2;  // of a cell without its brackets
};

// Returns L for a leader, . for a follower, o for a learner, and the first letter of other roles.
char glyph_of(std::string_view role);

}  // namespace whitewater::tools
