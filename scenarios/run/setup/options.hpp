// Compares the options that a scenario sets with those that an adapter declares.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "raft/guest/adapter.hpp"
#include "scenarios/language/features.hpp"
#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

// In both functions, `adapter` is null for our own Raft, which has no options.

// Returns why the option can't have this value, and lists the valid choices; empty if it can.
std::string option_mistake(const raft::guest::Adapter* adapter, const std::string& name,
                           const std::string& value, Remedy remedy = Remedy::given);
// Returns an error for each option, value, or `do` operation of the scenario that the adapter
// lacks.
std::vector<Diagnostic> option_mistakes(const raft::guest::Adapter* adapter,
                                        const Scenario& scenario, Remedy remedy = Remedy::given);

// Returns the values of each option by its name, for a swarm.
std::map<std::string, std::vector<std::string>> option_choices(const raft::guest::Adapter& adapter);

// Returns the value of each declared option: the one that `chosen` has as NAME=VALUE, or else its
// default.
std::vector<std::string> option_values(const std::vector<raft::guest::Option>& declared,
                                       const std::vector<std::string>& chosen);

}  // namespace whitewater::scenarios
