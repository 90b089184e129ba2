// Helps the shrinker prefer runs that convince a maintainer, and not just short ones.
#pragma once

#include <string>
#include <vector>

#include "scenarios/runner/run.hpp"
#include "scenarios/search/shrink/draft.hpp"

namespace whitewater::scenarios {

// Returns the gravest finding with the ID of the first one. A leader may commit an old entry once
// where that is harmless, and again where it isn't. REQUIRES: the run has a finding.
const Finding& gravest_of_failure(const RunResult& result);

// Returns true if `finding` is less severe than `other`, or is about a read where `other` is about
// a write.
bool is_less_severe(const Finding& finding, const Finding& other);

// Returns the ID of the earliest broken Raft rule, which an explanation would blame, or "".
std::string first_hazard_in(const RunResult& result);

// Returns the finding about a client's wrong answer, or null.
const Finding* wrong_answer_in(const RunResult& result);

// Returns true if `finding` is a failed step, and a correct Raft fails in the same way, too.
bool fails_any_raft(Scenario scenario, const Finding& finding);

// Returns a selector such as `n2`.
Selector only_machine(NodeId machine);

// Turns the operation into a `put` of a value that no step of the draft writes.
void make_put(ClientOperation& operation, const Draft& draft);

// Returns drafts that start from empty logs, or have crashes in place of all wiped disks.
std::vector<Draft> without_preset_logs_or_wipes(const Draft& draft);

// Returns drafts that each turn one power loss into `kill`, or one `kill` into `stop`. If a store
// fails even then, the failure doesn't depend on our model of a disk.
std::vector<Draft> with_gentler_crashes(const Draft& draft);
// Returns drafts that end with a read of a written key, from any server or from `server`.
std::vector<Draft> with_final_read(const Draft& draft, NodeId server);
// Returns a few hundred drafts in which a new client writes a new key, and reads it at the end.
std::vector<Draft> with_write_and_final_read(const Draft& draft);

}  // namespace whitewater::scenarios
