// The parts of Raft that not every implementation has.
#pragma once

#include <set>

#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

enum class Feature {
    snapshots,
    membership,
    learners,
    joint_consensus,
    transfers,
    leases,
    replacement,  // a machine is wiped, and added later
};

// Returns those that the scenario asks for. The default interval of snapshots doesn't count.
std::set<Feature> features_of(const Scenario& scenario);

// Returns true if a line of the scenario's setup has this setting.
bool writes(const Scenario& scenario, Setting setting);

}  // namespace whitewater::scenarios
