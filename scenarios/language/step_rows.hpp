// Finds the rows of step_table.hpp for each line of a scenario.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/language/scenario.hpp"
#include "scenarios/language/step_table.hpp"

namespace whitewater::scenarios {

using StepRows = std::vector<const StepRow*>;

// These return the rows of one line, the most basic one first. The clauses of a chaos block are
// lines of their own.
StepRows rows_of(const Action& action);
StepRows rows_of(const ChaosAction& action);

// A line of a scenario that has a row with a need.
struct RowUse {
    const StepRow* row = nullptr;
    Spot place;                  // line 0: no file has the line
    std::string text;            // empty for a line of the setup
    const Step* step = nullptr;  // null for a line of the setup
};

// Returns all such uses by steps in their order, and then those by the setup. Leaves out the
// clauses of chaos blocks.
std::vector<RowUse> needs_of_lines(const Scenario& scenario);

}  // namespace whitewater::scenarios
