// Flips bits in the files of a guest whose store detects that.
#pragma once

#include <vector>

#include "scenarios/swarm/random_scenario.hpp"

namespace whitewater::scenarios {

// Returns true if the guest's own files can rot with the options of this setup.
bool has_rotting_files(const Swarm& swarm, const Setup& setup);

// Returns one of the patterns of checked files, or an empty one if it is too long for a
// scenario. REQUIRES: has_rotting_files().
FilePattern some_checked_files(const Draws& draws, const Swarm& swarm);

// Returns steps for the end of any scenario, which flip a bit at one server and restart it. Chaos
// alone rarely does both. REQUIRES: has_rotting_files().
std::vector<Step> rot_and_restart(const Draws& draws, const Swarm& swarm, const Setup& setup);

}  // namespace whitewater::scenarios
