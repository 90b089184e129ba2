// Explains a cluster that makes no progress: what each server keeps trying, and who refuses it.
#pragma once

#include "kv/explanation/builder/steps.hpp"
#include "kv/explanation/builder/trace_index.hpp"

namespace whitewater::kv {

// Adds a step for each running server that waits for something at the end of the trace, and one for
// the first client that does.
void add_waits(TraceIndex& trace, Steps& steps);

}  // namespace whitewater::kv
