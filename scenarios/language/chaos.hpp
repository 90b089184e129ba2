// Chaos: random faults for a while.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "scenarios/language/fault.hpp"
#include "sim/base/range.hpp"

namespace whitewater::scenarios {

// The nodes that a clause hits: "1..2 nodes" chosen at random, or those that a selector matches at
// that moment, such as "leader". If there are none, the clause does nothing and counts as not
// fired.
using Victims = std::variant<Range<std::uint32_t>, Selector>;

// "crash 1..2 nodes", "pause leader", "clock drift 0..2%" (without victims: one node).
struct ChaosOnMachines {
    Victims who = Range<std::uint32_t>(1);
    MachineFault fault;
    friend bool operator==(const ChaosOnMachines&, const ChaosOnMachines&) = default;
};

// All links, including those of clients.
struct AllLinks {
    friend bool operator==(const AllLinks&, const AllLinks&) = default;
};

// "cut 1..3 links", "drop append_entries from A to B 5%..20%". A number of links means one-way
// links between nodes, chosen at random.
struct ChaosOnLinks {
    std::variant<AllLinks, Range<std::uint32_t>, Links> links;
    LinkFault fault{};
    MessageKind message_kind = MessageKind::any;  // MessageRule only
    friend bool operator==(const ChaosOnLinks&, const ChaosOnLinks&) = default;
};

// "partition any", "partition A", "partition isolate A", "partition bridge A".
struct ChaosPartition {
    PartitionShape shape = PartitionShape::any;
    std::optional<Selector> who;  // none if the shape is `any`
    friend bool operator==(const ChaosPartition&, const ChaosPartition&) = default;
};

// A random request of an administrator.
struct ChaosRequest {
    enum class Kind {
        transfer,     // "transfer leadership": to a random voter
        one_member,   // "members by one": adds, promotes, demotes, or removes a server
        any_members,  // "members any": changes to random voters by joint consensus
        snapshot,     // "snapshot 1..2 nodes"
        operation,    // "do compact on 1..2 nodes"
    };
    Kind kind{};
    Victims who = Range<std::uint32_t>(1);  // also A in "members any learners A"
    std::string operation{};
    friend bool operator==(const ChaosRequest&, const ChaosRequest&) = default;
};

using ChaosAction = std::variant<ChaosOnMachines, ChaosOnLinks, ChaosPartition, ChaosRequest>;

// One line of a chaos block. It first fires one draw of `every` after the block begins.
struct ChaosClause {
    ChaosAction action;
    Range<Duration> every;                   // from one firing to the next
    std::optional<Range<Duration>> lasting;  // none: until the block ends
    bool is_precaution = false;              // "just in case": it may never have an effect

    // `label` sets these two. All random draws of the clause derive from them.
    std::string text;           // canonical, without comments and `just in case`
    std::uint32_t ordinal = 0;  // the number of earlier clauses with the same text
    Layout layout;
    Spot at;
    friend bool operator==(const ChaosClause&, const ChaosClause&) = default;
};

// "chaos rough for 20s", or "chaos for 20s" with clauses on the indented lines below it.
struct Chaos {
    std::string profile;               // calm, rough or brutal; empty for a block
    std::vector<ChaosClause> clauses;  // empty for a profile
    Duration lasting;
    friend bool operator==(const Chaos&, const Chaos&) = default;
};

// Returns the names of the profiles, mildest first.
std::vector<std::string_view> profile_names();

// Returns the clauses of a profile as a chaos block contains them, one per line. Returns an empty
// text if there is no such profile.
std::string_view profile_text(std::string_view name);

// Parses the clauses of a profile. REQUIRES: `name` is a profile.
std::vector<ChaosClause> profile_clauses(std::string_view name);

}  // namespace whitewater::scenarios
