// Reads the usual lines of JSON Lines quickly.
#pragma once

#include <string_view>

#include "tools/importers/histories/log_builder.hpp"

namespace whitewater::linearizability {

// Returns true for "t", "p", and the other fields that an event may have.
bool is_field_of_events(std::string_view name);

// Reads a line such as {"t":12,"p":3,"e":"invoke","id":7,"f":"put","k":"x","v":"1"} without
// building a map. Returns false for every line that is unusual: one with escapes, nested
// values, or a mistake. The general parser has to read it.
//
// This takes a tenth of the time, and nearly all lines of long histories are of this form.
bool read_plain_event(std::string_view line, int number, DataStore& store, LoggedEvent& event);

}  // namespace whitewater::linearizability
