// Varies the scenarios of the library, and goes on from the states that they reach.
//
// Each of these scenarios was written to reach an important state that random faults rarely find.
// Those for a planted bug are left out, or the search would find such bugs unrealistically often.
#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "scenarios/swarm/random_scenario.hpp"

namespace whitewater::scenarios {

struct Opening {
    std::string_view name;  // "election/a_leader_emerges"
    std::string_view text;
};

// Returns the handwritten scenarios with which a random one can begin. They are compiled into the
// program (tools/cmake/openings.cmake), so a seed gives the same scenario without any file.
std::span<const Opening> openings();

// Returns a scenario that begins like a randomly chosen handwritten one. Returns nullopt if that
// one conflicts with the swarm's settings or its Raft. The result has no labels yet.
std::optional<Scenario> varied_opening(const Draws& draws, const Swarm& swarm, std::uint64_t seed);

}  // namespace whitewater::scenarios
