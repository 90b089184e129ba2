// Describes a guest whose log we can't see to the checkers, from nothing but its status.
#pragma once

#include "raft/guest/bookkeeping/applier.hpp"

namespace whitewater::raft::guest {

// Tells the checkers that they will see only roles and members.
void start_with_hidden_log(Context& context);
// Reports the role and the members. No check reads the indexes, but they show in traces, and say
// when the cluster has converged.
void report_hidden_log_status(const ww_status& status, Context& context, Applier& applier);

}  // namespace whitewater::raft::guest
