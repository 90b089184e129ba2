// Reads the steps that restart servers with another version, setting, or option.
#pragma once

#include <string_view>

#include "scenarios/language/parse/cursor.hpp"
#include "scenarios/language/step.hpp"

namespace whitewater::scenarios {

// In both functions, `statement` is the step's first word, which has already been read.

// Returns true for `upgrade`, `downgrade`, and `restart A with ...`. A plain `restart` is a fault.
bool is_planned_restart(const Cursor& line, std::string_view statement);
Administration parse_planned_restart(Cursor& line, std::string_view statement);

}  // namespace whitewater::scenarios
