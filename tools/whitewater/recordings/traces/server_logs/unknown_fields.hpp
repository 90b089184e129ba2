// Decides by their values whether the unknown fields of events could change the verdict.
#pragma once

#include <vector>

#include "tools/whitewater/recordings/traces/server_logs/log_file.hpp"

namespace whitewater::tools {

// Notes the unknown fields of the latest event, which are names and values in turn.
void note_unknown_fields(const std::vector<linearizability::Datum>& fields, LogFile& file);

// Adds a doubt or an excuse for each field that fits a role. Call it after each file.
void judge_unknown_fields(LogFile& file);

}  // namespace whitewater::tools
