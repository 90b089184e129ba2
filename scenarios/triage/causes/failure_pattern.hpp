// The pattern of a failure, by which runs with the same cause are recognized.
//
// A run ends with a lost write. But earlier, n2 sent a vote that wasn't on its disk, and the loss
// follows from it. So the unsaved vote is the "symptom", the finding with which the failure began,
// as in all runs in which it did no harm.
#pragma once

#include <set>
#include <string>

#include "scenarios/triage/causes/ingredients.hpp"

namespace whitewater::scenarios {

struct FailurePattern {
    std::string symptom{};          // the ID of the finding with which the failure began
    std::set<std::string> later{};  // the IDs of the findings that follow from the first one
    Ingredients ingredients{};
    std::uint64_t events = 0;  // the length of the run; a short one is quick to shrink
};

// Returns true if `symptom` is the finding ID of a broken Raft rule, such as an unsaved vote.
// Returns false for a broken property, such as two leaders, and for all other findings.
bool is_broken_rule(const std::string& symptom);

// Returns the finding that came first. REQUIRES: the run has one.
const Finding& earliest_finding(const RunResult& result);
inline std::string symptom_in(const RunResult& result) {
    return earliest_finding(result).id;
}
// Returns the symptom and its exit path, which a shrunk run must share with the original one.
std::string beginning_of(const RunResult& result);
// Does the same for a pattern. Failures that began differently are never in one group.
std::string beginning_of_pattern(const FailurePattern& pattern);

// Returns what the run went through up to its earliest finding, such as a snapshot, and its notable
// settings. `guest` is null for our Raft.
Ingredients ingredients_of(const RunResult& result, const sim::Trace& trace, const Setup& setup,
                           const GuestRaft* guest);

// Returns true if the finding is about what its scenario expects, and not about a check.
bool is_about_steps(const Finding& finding);
// Returns `pattern`. If the failure began with a failed step, it appends a hash of the scenario's
// steps to that finding's ID. `expect leaders = 1` has the same ID in every scenario, but its
// failures in two scenarios are unrelated.
FailurePattern within(const Scenario& scenario, const Finding& finding, FailurePattern pattern);
// Returns the plain finding ID, without the hash of steps that within() may have appended.
std::string id_without_hash(const std::string& symptom);

}  // namespace whitewater::scenarios
