// Flips bits in the files of a guest whose store detects that.
#pragma once

#include <string>

#include "scenarios/swarm/random_scenario.hpp"

namespace whitewater::scenarios {

// Returns true if the guest's own files can rot with the options of this setup.
bool has_rotting_files(const Swarm& swarm, const Setup& setup);

// Returns one of the patterns of checked files, as a scenario writes it; "" if it is too long for
// that. REQUIRES: has_rotting_files().
std::string some_checked_files(const Draws& draws, const Swarm& swarm);

// Returns steps for the end of any scenario, which flip a bit at one server and restart it. Chaos
// alone rarely does both. REQUIRES: has_rotting_files().
std::string rot_and_restart(const Draws& draws, const Swarm& swarm, const Setup& setup);

}  // namespace whitewater::scenarios
