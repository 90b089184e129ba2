// Steps that inject faults: what happens (sim/faults/kinds.hpp) and to which nodes.
#pragma once

#include <optional>
#include <variant>
#include <vector>

#include "scenarios/language/condition.hpp"
#include "scenarios/language/selector.hpp"
#include "sim/faults/kinds.hpp"

namespace whitewater::scenarios {

// "crash A", "disk A full", "clock A drift 2%".
struct OnMachines {
    Selector who;
    MachineFault fault;
    friend bool operator==(const OnMachines&, const OnMachines&) = default;
};

// "cut A <-> B", "slow A -> B by 50ms", "drop request from A to B".
struct OnLinks {
    Links links;
    LinkFault fault;
    Direction direction = Direction::one_way;     // Cut and Slow only
    MessageKind message_kind = MessageKind::any;  // MessageRule only
    friend bool operator==(const OnLinks&, const OnLinks&) = default;
};

// "partition A | B [| C]": nodes of different groups can't talk to each other. A node in no group
// is alone. Replaces the partition before it.
struct Partition {
    std::vector<Selector> groups;  // two or more
    friend bool operator==(const Partition&, const Partition&) = default;
};

// "isolate A [from B]": cuts each node of A off from all nodes (of B), both ways.
struct Isolate {
    Selector who;
    std::optional<Selector> from;
    friend bool operator==(const Isolate&, const Isolate&) = default;
};

// "bridge A": divides the other nodes into two halves that only A connects.
struct Bridge {
    Selector who;
    friend bool operator==(const Bridge&, const Bridge&) = default;
};

// "release [KIND from A to B]": delivers the messages that `hold` kept back, and holds no more.
struct Release {
    MessageKind kind = MessageKind::any;
    std::optional<Links> links;  // none: all held messages
    friend bool operator==(const Release&, const Release&) = default;
};

// "heal [A]": ends partitions and all faults of links (of A's links).
struct Heal {
    std::optional<Selector> who;
    friend bool operator==(const Heal&, const Heal&) = default;
};

struct FaultStep {
    std::variant<OnMachines, OnLinks, Partition, Isolate, Bridge, Release, Heal> fault;
    std::optional<Duration> lasting{};   // "for 2s"; none: until another step ends the fault
    bool is_precaution = false;          // "just in case": the fault may have no effect
    std::optional<Feature> just_with{};  // a Raft that lacks it leaves the step out
    friend bool operator==(const FaultStep&, const FaultStep&) = default;
};

// Returns true if "for 2s" may follow the fault.
bool may_have_duration(const FaultStep& step);

}  // namespace whitewater::scenarios
