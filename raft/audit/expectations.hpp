// The two sides of a broken rule of the audit: what it asks for, and what the server did.
#pragma once

#include <string>

#include "raft/audit/step.hpp"

namespace whitewater::raft::audit {

// Returns what the rule expects in this step, as a clause that can follow "Expected:". Returns an
// empty string for an unknown rule.
std::string expectation_of(const Rule& rule);

// Returns what the step has changed and sent, as a clause that can follow "In that step,".
std::string outcome_of(const Step& step);

}  // namespace whitewater::raft::audit
