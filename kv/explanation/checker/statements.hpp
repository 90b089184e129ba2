// Checks the evidence for a sentence that blames a server against the trace.
#pragma once

#include "kv/explanation/claims/statement.hpp"

namespace whitewater::kv {

// Returns true if the trace confirms all evidence in `statement.grounds`. REQUIRES:
// judge_offline(trace) succeeds.
bool is_confirmed(const Statement& statement, const sim::Trace& trace);

}  // namespace whitewater::kv
