// Decides by their values whether the unknown fields of events could change the verdict.
#pragma once

#include <vector>

#include "tools/importers/server_logs/log_file.hpp"
#include "tools/importers/server_logs/tags.hpp"

namespace whitewater::tools {

// Notes the unknown fields of the event that was added last. `fields` alternates between names and
// values.
void note_unknown_fields(const std::vector<linearizability::Datum>& fields, ServerLogFile& file);

// Notes a tag in the line of the event that was added last. It doesn't count as an ignored field.
void note_tag(const LogTag& tag, ServerLogFile& file);

// Reports each unknown field that may be an entry's data or name a Raft group, because it could
// change the verdict. Call it after each file.
void judge_unknown_fields(ServerLogFile& file);

}  // namespace whitewater::tools
