// The names of events and fields in server logs, and names that people use by mistake.
#pragma once

#include <optional>
#include <string_view>

#include "kv/linearizability/readers/datum.hpp"
#include "tools/whitewater/traces/server_logs/server_logs.hpp"

namespace whitewater::tools {

// Returns the kind of the event with this name, or nullopt.
std::optional<ServerEvent::Kind> server_event_named(std::string_view name);

// Returns the field that holds the name of an event in place of "event", or null.
const linearizability::Datum* misnamed_event_key(const linearizability::Datum& object);

// Returns true for a field such as "group", whose values may tell several Rafts apart.
bool may_name_a_group(std::string_view name);
// Returns true for a field of a vote such as "granted":false or "pre_vote":true.
bool may_void_a_vote(std::string_view name, const linearizability::Datum& value);

// Returns true if events of this kind have a field with this name.
bool is_field_of(ServerEvent::Kind kind, std::string_view name);

// Returns the optional field of this kind of event that `name` may stand for, such as "state" for
// "checksum". Returns an empty text for the fields of loggers, such as "time" or "level".
std::string_view field_meant_by(ServerEvent::Kind kind, std::string_view name);

}  // namespace whitewater::tools
