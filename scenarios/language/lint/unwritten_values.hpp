// Finds conditions about keys and values that no operation of the scenario writes.
#pragma once

#include <string>
#include <vector>

#include "scenarios/language/parse/lexer.hpp"
#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

struct UnwrittenValue {
    Spot at;
    std::string message;
};

// A condition about such a value is likely a typo: "never committed strandet" would always pass,
// and "await committed strandet" would always fail. So are outcomes of a `get`, except `none`, and
// the expected value of a `cas` that must succeed. The value of a key that is appended to can be
// anything. `lines` is ignored; earlier releases needed it.
std::vector<UnwrittenValue> unwritten_values(const Scenario& scenario,
                                             const std::vector<LexedLine>& lines = {});

}  // namespace whitewater::scenarios
