// Finds the nodes that the selectors of a line match when the line runs.
#pragma once

#include <expected>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/language/scenario.hpp"
#include "sim/base/prng.hpp"

namespace whitewater::scenarios {

// A selector that matched nothing.
struct Unmatched {
    Spot at;
    std::string sentence;  // "no leader at 1.204s"
    std::string wanted{};  // "leader"
};

// Evaluates selectors and stores the names that steps have defined.
class Selection {
  public:
    // `cluster` must outlive this object.
    explicit Selection(const kv::Cluster& cluster) : cluster_(cluster) {}

    void bind(const std::string& name, NodeSet nodes) { names_[name] = nodes; }

    // Returns the nodes of each selector in `line`. Pass all selectors of the line, because `rest`
    // depends on the others. `key` seeds random choices. It should identify the step by its text
    // and ordinal, or by the name that it defines.
    std::expected<std::vector<NodeSet>, Unmatched> choose(const std::vector<const Selector*>& line,
                                                          Key key) const;
    // Does the same for a line with one selector.
    std::expected<NodeSet, Unmatched> choose(const Selector& only, Key key) const {
        return choose({&only}, key).transform([](const auto& sets) { return sets.front(); });
    }

  private:
    struct Context {
        NodeSet allowed;  // all nodes that `except` doesn't exclude
        NodeSet named;    // all nodes that the line names, not counting `rest`
        Key key{0};
    };

    NodeSet union_of(const std::vector<SelectorItem>& items, const Context& context) const;
    NodeSet nodes_of(const Selector& selector, Context context) const;
    NodeSet nodes_of(const SelectorItem& item, const Context& context) const;
    NodeSet followers(NodeSet among) const;
    NodeSet followers_of(NodeSet leaders, NodeSet among) const;
    // Returns the selector if it matched nothing, or else its first item that should match one node
    // but doesn't: the leader in "n1 leader" while there is none.
    std::optional<Selector> missing_part(const Selector& selector, NodeSet chosen,
                                         const Context& context) const;

    const kv::Cluster& cluster_;
    std::map<std::string, NodeSet> names_;
};

// Describes what a selector looks for, in the singular where possible: "follower of old".
std::string words_of(const Selector& selector);

}  // namespace whitewater::scenarios
