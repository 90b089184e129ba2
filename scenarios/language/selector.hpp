// Selectors, by which a line names nodes.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "scenarios/language/written.hpp"
#include "sim/base/ids.hpp"

namespace whitewater::scenarios {

struct Selector;

// The ways of naming nodes.
enum class Pick {
    node,           // `node`: n3 or c1
    range,          // `node`..`last`: n2..n5 or c1..c20
    name,           // `name`, defined earlier by `let` or `as`; may stand for several nodes
    leader,         // the running node that believes it leads in the highest term
    leader_among,   // the same, but only among `argument`
    followers,      // every running follower
    follower,       // one running follower, chosen at random
    follower_of,    // a random follower of `argument`, which is one node
    all,            // every member, so no spares
    rest,           // every member that the line doesn't name elsewhere
    majority,       // the smallest majority of the voters, chosen at random
    minority,       // the largest minority of the voters, chosen at random
    minority_with,  // the same, but including `argument`, which is one node
    voters,
    learners,
    spares,
    some_of,        // `count` random nodes of `argument`
    former_leader,  // the node that was elected before the latest leader, whatever it is now
    // "any of A", or "any server" without an argument. It is the only item of a condition's
    // selector, and makes the condition hold if it does for at least one of these nodes.
    any_of,
};

// One item of a selector: a word and, for some words, an argument.
struct SelectorItem {
    Pick pick = Pick::all;
    NodeId node;              // Pick::node and Pick::range only
    NodeId last;              // Pick::range only; follows `node` and is of the same sort
    std::uint32_t count = 1;  // Pick::some_of only
    std::string name;         // Pick::name only
    // One selector for leader_among, follower_of, minority_with, some_of, and "any of A".
    std::vector<Selector> argument;
    Spot at;

    friend bool operator==(const SelectorItem& a, const SelectorItem& b);
};

// The union of `items`. Nodes in `except` are excluded before any node is chosen at random. If a
// selector matches nothing when its step runs, the run fails.
struct Selector {
    std::vector<SelectorItem> items;  // at least one
    std::vector<SelectorItem> except;
    Spot at;  // from the first word to the last

    friend bool operator==(const Selector&, const Selector&) = default;
};

inline bool operator==(const SelectorItem& a, const SelectorItem& b) {
    return a.pick == b.pick && a.node == b.node && a.last == b.last && a.count == b.count &&
           a.name == b.name && a.argument == b.argument;
}

}  // namespace whitewater::scenarios
