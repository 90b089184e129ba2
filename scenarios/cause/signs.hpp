// The signs of a failed run, by which its cause is recognized.
//
// A run ends with a lost write. But earlier, n2 sent a vote that wasn't on its disk, which can lead
// to that. So the unsaved vote is the run's symptom, as in all runs in which it did no harm.
#pragma once

#include <set>
#include <string>

#include "scenarios/cause/ingredients.hpp"

namespace whitewater::scenarios {

struct Signs {
    std::string symptom{};
    std::set<std::string> earlier{};  // the IDs of related advice before the first finding
    std::set<std::string> later{};    // those of the hazards that followed from it
    Ingredients ingredients{};
    std::uint64_t events = 0;  // of the run; a short one is quick to shrink
};

// Returns true if the first finding can be the reason for the second.
bool may_lead_to(const Finding& cause, const Finding& effect);

// Returns the earliest finding that can have led to the one that sets the verdict.
// REQUIRES for this and signs_of(): the run has a finding.
const Finding& first_finding(const RunResult& result);

// Returns the ID, or one word for all IDs that only say who noticed a stall first.
std::string symptom_of(const std::string& id);
// Returns true if the symptom is a broken rule, which names the wrong decision itself.
bool is_broken_rule(const std::string& symptom);

Signs signs_of(const RunResult& result, Ingredients ingredients);
// Does the same, with the ingredients of the trace and the setup. `guest` is null for our Raft.
Signs signs_of(const RunResult& result, const sim::Trace& trace, const Setup& setup,
               const GuestRaft* guest);

// Returns true if the finding is about what its scenario expects, and not about a check.
bool is_about_steps(const Finding& finding);
// `expect leaders = 1` has the same ID in each scenario, but means something else. So for such a
// finding, this adds the scenario's steps to the symptom.
Signs within(const Scenario& scenario, const RunResult& result, Signs signs);

}  // namespace whitewater::scenarios
