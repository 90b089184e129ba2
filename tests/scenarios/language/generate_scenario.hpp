// Generates every scenario that parse() can return, including comments.
#pragma once

#include <rapidcheck.h>

#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

// Shrinks toward few steps, no comments, and the default setup.
rc::Gen<Scenario> any_scenario();

}  // namespace whitewater::scenarios
