// Varies the scenarios of the library, and goes on from the states that they reach.
//
// Somebody has written each of them to reach a state that matters, and that chance rarely finds.
// Those that are written for a planted bug are left out, so they don't flatter the search.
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

// The build puts them into the program, so that a seed needs no files (tools/cmake/openings.cmake).
std::span<const Opening> openings();

// Returns a scenario that begins like a random one of them. Returns nullopt if that doesn't go
// together with the settings of the swarm, or with its Raft.
std::optional<Scenario> varied_opening(const Draws& draws, const Swarm& swarm, std::uint64_t seed);

}  // namespace whitewater::scenarios
