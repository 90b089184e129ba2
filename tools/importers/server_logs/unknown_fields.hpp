// Decides by their values whether the unknown fields of events could change the verdict.
#pragma once

#include <string_view>
#include <vector>

#include "tools/importers/server_logs/log_file.hpp"

namespace whitewater::tools {

// A name with a value, such as the r and the 5 of [n1,s1,r5/1].
struct LogTag {
    std::string_view name;
    std::string_view value;
    bool is_named_like_group = false;
};

// Returns true if a field is called as the groups of a store usually are, such as "shard_id".
bool names_group(std::string_view name, std::string_view value);

// Returns the tags of a line, each name once. They point into the line. These count:
// - Anywhere, a name of a group with its value: [region 5], shard-5, or partition=orders.
// - In brackets before the library's message, or right before it, any name with a number: [db5].
// - Right before the message, a word without a digit: [orders]. Its name is "prefix".
std::vector<LogTag> tags_of(std::string_view line);

// Notes the unknown fields of the event that was added last. `fields` alternates between names and
// values.
void note_unknown_fields(const std::vector<linearizability::Datum>& fields, ServerLogFile& file);

// Notes a tag in the line of the event that was added last. It doesn't count as an ignored field.
void note_tag(const LogTag& tag, ServerLogFile& file);

// Reports each unknown field that may be an entry's data or name a Raft group, because it could
// change the verdict. Call it after each file.
void judge_unknown_fields(ServerLogFile& file);

}  // namespace whitewater::tools
