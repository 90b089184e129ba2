// Faults as the simulator injects them: what happens, and to which machines or links.
//
//     world.inject(OnMachines{NodeSet::of(node(1)), Pause{}}, seconds(1));
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"
#include "sim/faults/kinds.hpp"

namespace whitewater::sim {

struct OnMachines {
    NodeSet nodes{};
    MachineFault fault{};
};

inline constexpr std::uint8_t any_kind = 255;  // of message

struct OnLinks {
    NodeSet from{};
    NodeSet to{};
    LinkFault fault{};
    Direction direction = Direction::one_way;
    std::uint8_t message_kind = any_kind;  // MessageRule only
};

// Two nodes can talk if they share a group or if one of them is in no group, such as a client. The
// scenario runner puts each server that isn't listed into a group of its own. Groups may overlap: a
// bridge is a node in two groups. A partition replaces the one before it.
struct Partition {
    std::vector<NodeSet> groups;
};

// Delivers the messages that MessageRule::Effect::hold kept back, and ends those rules for these
// links. No nodes: everywhere.
struct Release {
    std::uint8_t message_kind = any_kind;
    NodeSet from{};
    NodeSet to{};
};

// Ends partitions and all faults of links that touch `nodes`. No nodes: everywhere.
struct Heal {
    NodeSet nodes{};
};

using Fault = std::variant<OnMachines, OnLinks, Partition, Release, Heal>;

// The machines that permanent faults have hit.
struct LostDisks {
    NodeSet wiped{};
    NodeSet rotten{};  // and not wiped

    NodeSet all() const { return wiped | rotten; }
    void add(NodeSet nodes, const MachineFault& fault) {
        if (std::holds_alternative<Wipe>(fault)) wiped = wiped | nodes;
        rotten = (rotten | nodes) - wiped;
    }
    void remove(NodeId id) {
        wiped.erase(id);
        rotten.erase(id);
    }
};

// A damage to a program's own files that has happened.
struct FileDamage {
    enum class Kind : std::uint8_t { bit, end, file };  // traces store these numbers
    NodeId node;
    Time time;
    std::string words;  // from damage_words()
};

// Returns the fault as a scenario step that names its nodes, such as "partition n1 n2 | n3".
// `message_kinds` are the names of the message kinds, by number.
std::string to_text(const Fault& fault, const std::vector<std::string>& message_kinds);

// The labels in `fault_rows` of the faults that only this file defines.
inline constexpr std::uint8_t partition_label = 1;
inline constexpr std::uint8_t heal_label = 2;
inline constexpr std::uint8_t release_label = 3;

const FaultRow& row_of(const Fault& fault);

}  // namespace whitewater::sim
