// The part of a result that comes from the servers' own files.
#pragma once

#include <algorithm>
#include <string>

#include "scenarios/verdict/judge.hpp"
#include "scenarios/run/run.hpp"

namespace whitewater::scenarios {

// The prefix of an adapter's warnings. A summary shows such a warning if any run has it, but a
// warning about a scenario only if all runs have it.
inline constexpr const char* adapter_warning_prefix = "the adapter says: ";

// Returns the remedy of an adapter's warning, which follows its last semicolon, or "". A summary
// has one warning for each remedy, because the rest may name another file in each run.
inline std::string remedy_in(const std::string& warning) {
    return warning.substr(std::min(warning.rfind(';'), warning.size()));
}

// Adds the servers' warnings and halts to the result. Judges findings again if they came after a
// loss of data that only POSIX allows.
void judge_own_files(const kv::Cluster& cluster, const Judge& judge, RunResult& result);

}  // namespace whitewater::scenarios
