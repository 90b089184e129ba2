// Finds the features that a scenario asks for. Not every Raft has them.
#pragma once

#include <optional>
#include <set>

#include "scenarios/language/feature_table.hpp"
#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

// Returns the features that the scenario `requires`, and those that its setup and its requests to
// the cluster evidently use. applicability.hpp also knows the needs of faults and conditions.
std::set<Feature> requirements_of(const Scenario& scenario);

// Returns these, and snapshots and leases if the setup asks for them. The default interval of
// snapshots doesn't count.
std::set<Feature> features_of(const Scenario& scenario);

// Returns what a Raft must have to obey the value that `row` points to; nullopt if every Raft does.
std::optional<Feature> feature_for(const SettingRow& row);

// Returns the feature after `just with`, if the step has one.
std::optional<Feature> just_with(const Action& action);

// Returns true if a line of the scenario's setup has this setting.
bool writes(const Scenario& scenario, Setting setting);

// Whether a message about something that a Raft lacks also says what to write instead. That would
// mislead if the Raft is only the base, with which the user's change is compared.
enum class Remedy { given, omitted };

}  // namespace whitewater::scenarios
