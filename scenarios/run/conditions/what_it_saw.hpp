// Says what a condition saw, so that a failed step explains itself.
#pragma once

#include <functional>
#include <string>

#include "scenarios/run/conditions/conditions.hpp"

namespace whitewater::scenarios {

// Returns why the condition holds or doesn't hold now, as a clause that can follow "because":
// "31 such messages were sent", "n2 has term 3, and n1 n3 have term 4". `key` is the one that
// Conditions::holds() got.
std::string what_it_saw(const Conditions& conditions, const Condition& condition, Key key);

// Returns why a check of the condition would pass now without having looked at anything, such as
// "n3 was down at 1.204s" for `never leader among n3`. Returns "" if there is something to look at.
// For `expect` and `await`, the demand is `always`.
std::string missing_input(const Conditions& conditions, const Condition& condition,
                          Watch::Demand demand, Key key);

// A statement about some nodes, for one node and for several: "has term 3" and "have term 3".
struct NodePredicate {
    std::string one;
    std::string several;

    static NodePredicate has(const std::string& what) { return {"has " + what, "have " + what}; }
    friend bool operator==(const NodePredicate&, const NodePredicate&) = default;
};

// Returns "n2 has term 3, and n1 n3 have term 4". `predicate_of` returns what is true for a node.
std::string describe_each(NodeSet nodes, const std::function<NodePredicate(NodeId)>& predicate_of);

// Returns which nodes believe that they lead.
std::string describe_leaders(const kv::Cluster& cluster);

// Returns why the cluster hasn't converged, or that it has.
std::string convergence(const kv::Cluster& cluster);

}  // namespace whitewater::scenarios
