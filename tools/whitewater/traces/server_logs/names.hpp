// The names of events and fields in server logs, and names that people use by mistake.
#pragma once

#include <optional>
#include <string_view>

#include "tools/whitewater/traces/server_logs/server_logs.hpp"

namespace whitewater::tools {

// Returns the kind of the event with this name, or nullopt.
std::optional<ServerEvent::Kind> server_event_named(std::string_view name);

// Returns true if events of this kind have a field with this name.
bool is_field_of(ServerEvent::Kind kind, std::string_view name);

// Returns the optional field of this kind of event that `name` may stand for, such as "state" for
// "checksum". Returns an empty text for the fields of loggers, such as "time" or "level".
std::string_view field_meant_by(ServerEvent::Kind kind, std::string_view name);

}  // namespace whitewater::tools
