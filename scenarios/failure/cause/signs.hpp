// The signs of a failure, by which its cause is recognized.
//
// A run ends with a lost write. But earlier, n2 sent a vote that wasn't on its disk, and the judge
// says that the loss follows from it. So the unsaved vote is the symptom, as in all runs in which
// it did no harm.
#pragma once

#include <set>
#include <string>

#include "scenarios/failure/cause/ingredients.hpp"

namespace whitewater::scenarios {

struct Signs {
    std::string symptom{};          // the ID of the finding with which the failure began
    std::set<std::string> later{};  // the IDs of those that follow from it
    Ingredients ingredients{};
    std::uint64_t events = 0;  // of the run; a short one is quick to shrink
};

// Returns true if the symptom is a broken rule, which names the wrong decision itself.
bool is_broken_rule(const std::string& symptom);

// Returns the finding that came first. REQUIRES: the run has one.
const Finding& earliest_finding(const RunResult& result);
inline std::string symptom_in(const RunResult& result) {
    return earliest_finding(result).id;
}

// Returns what the run had up to that finding, and its settings. `guest` is null for our Raft.
Ingredients ingredients_of(const RunResult& result, const sim::Trace& trace, const Setup& setup,
                           const GuestRaft* guest);

// Returns true if the finding is about what its scenario expects, and not about a check.
bool is_about_steps(const Finding& finding);
// `expect leaders = 1` has the same ID in each scenario, but means something else. So if the
// failure began with such a finding, this adds the scenario's steps to the symptom.
Signs within(const Scenario& scenario, const Finding& finding, Signs signs);
// Returns the symptom without that addition.
std::string id_in(const std::string& symptom);

}  // namespace whitewater::scenarios
