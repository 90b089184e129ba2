// Finds the names of events and their numbers in the lines of server logs.
#pragma once

#include <optional>
#include <string_view>

#include "kv/linearizability/recorded/datum.hpp"
#include "tools/importers/server_logs/server_logs.hpp"

namespace whitewater::tools {

// Returns the kind of the event with this name, or nullopt.
std::optional<ServerEvent::Kind> server_event_named(std::string_view name);
std::optional<ServerEvent::Kind> server_event_of(const linearizability::Datum& name,
                                                 const linearizability::Renamings& renamings);

// Returns the value of the field "event", or null. If the record has nested objects, later lookups
// prefer the one with this field.
const linearizability::Datum* take_event_name(linearizability::FieldFinder& record);

// Returns the field that holds the name of an event in place of "event", or null.
const linearizability::FieldFinder::Field* misnamed_event(linearizability::FieldFinder& record);

// Returns a term or an index, which may be in quotes, or else nullopt.
std::optional<std::uint64_t> raft_number(const linearizability::Datum* datum);

}  // namespace whitewater::tools
