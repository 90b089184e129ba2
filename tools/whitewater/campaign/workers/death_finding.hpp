// Describes the death of a worker as a finding of the run that it was executing.
#pragma once

#include "scenarios/runner/verdict.hpp"
#include "tools/whitewater/campaign/workers/worker.hpp"

namespace whitewater::tools {

// The finding is called "crash", "assertion", "exit", "hang", "lost", or "interrupted". A run is
// lost if somebody else killed the worker, because then nobody knows what the run would have shown.
scenarios::Finding finding_of(const Death& death);

}  // namespace whitewater::tools
