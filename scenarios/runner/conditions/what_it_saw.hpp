// Says what a condition saw, so that a failed step explains itself.
#pragma once

#include <string>

#include "scenarios/runner/conditions/conditions.hpp"

namespace whitewater::scenarios {

// Returns why the condition holds or doesn't hold now, as a clause that can follow "because":
// "31 such messages were sent", "n2 has term 3, and n1 n3 have term 4". `key` is the one that
// Conditions::holds() got.
std::string what_it_saw(const Conditions& at, const Condition& condition, Key key);

// Returns why the cluster hasn't converged, or that it has.
std::string convergence(const kv::Cluster& cluster);

}  // namespace whitewater::scenarios
