// The part of a result that comes from the servers' own files.
#pragma once

#include "scenarios/run/setup/run_options.hpp"
#include "scenarios/verdict/judge.hpp"

namespace whitewater::scenarios {

// Adds the servers' warnings and halts to the result. Judges findings again if they came after a
// loss of data that only POSIX allows.
void judge_own_files(const kv::Cluster& cluster, const Judge& judge, RunResult& result);

}  // namespace whitewater::scenarios
