// Finds settings and steps that can't work as they are written, or hardly ever do.
#pragma once

#include <string>
#include <vector>

#include "scenarios/language/parse/lexer.hpp"
#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

// Returns what is doubtful in a scenario, in the order of its lines, and counts what follows the
// first 20. The messages start with "warning: ". Unlike a mistake, a warning doesn't prevent a run.
std::vector<Diagnostic> warnings_about(const Scenario& scenario);

// The parts of warnings_about().
struct Warning {
    Spot at;
    std::string message;
};
std::vector<Warning> doubtful_settings(const Scenario& scenario);
std::vector<Warning> doubtful_steps(const Scenario& scenario);
// Finds the parts of lines that are ignored, or that mean something else than they seem to.
std::vector<Warning> doubtful_words(const Scenario& scenario);

// Finds conditions about keys and values that no operation of the scenario writes.
//
// A condition about such a value is likely a typo: "never committed strandet" would always pass,
// and "await committed strandet" would always fail. So are outcomes of a `get`, except `none`, and
// the expected value of a `cas` that must succeed. The value of a key that is appended to can be
// anything.
std::vector<Warning> unwritten_values(const Scenario& scenario);

}  // namespace whitewater::scenarios
