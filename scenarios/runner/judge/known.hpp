// Takes known findings and their consequences out of a result.
#pragma once

#include <functional>
#include <set>
#include <string>

#include "raft/safety/safety.hpp"
#include "scenarios/runner/run.hpp"

namespace whitewater::scenarios {

// Returns the known word that explains such a failure at the end of the run, or an empty string.
using SymptomCause = std::function<std::string(raft::Symptom)>;

// Adds what the checkers have found to the result: violations, advice, and what they excused.
void add_violations(const raft::Findings& violations, RunResult& result);

// Returns true if no known word explains the timeout of a step yet, but a failure of the liveness
// phase is known. If the phase then fails in that way, the timeout follows from it.
bool may_be_known_stall(const Finding& timeout, const std::set<std::string>& known,
                        const raft::SafetyChecker& safety);

// Removes a failure of that phase unless it is known. After unfinished steps, it may be unfair.
void keep_only_known_stall(RunResult& result, const std::set<std::string>& known);

// Does what ignore_known() does. It also excuses the findings that follow from a known violation.
void ignore_known_and_consequences(RunResult& result, const std::set<std::string>& known,
                                   const raft::Findings& violations, const SymptomCause& cause_of);

}  // namespace whitewater::scenarios
