// Varies the scenarios of the library, and goes on from the states that they reach.
//
// Each of these scenarios was written to reach an important state that random faults rarely find.
// Those for a planted bug are left out, or the search would find such bugs unrealistically often.
#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "scenarios/search/swarm/random_scenario.hpp"

namespace whitewater::scenarios {

struct Opening {
    std::string_view name;  // "election/a_leader_emerges"
    std::string_view text;
};

// Returns all openings. They are compiled into the program, so that a seed needs no files
// (tools/cmake/openings.cmake).
std::span<const Opening> openings();

// Returns a scenario that begins like a random opening. Returns nullopt if that opening conflicts
// with the swarm's settings or its Raft.
std::optional<Scenario> varied_opening(const Draws& draws, const Swarm& swarm, std::uint64_t seed);

}  // namespace whitewater::scenarios
