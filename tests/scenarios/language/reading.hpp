// Helpers for testing the language: parse valid text, or collect the errors of invalid text.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

// Returns the parsed scenario. If the text has mistakes, fails the test and returns an empty one.
Scenario parsed(std::string_view text);

// Parses `setup` and then `step`, and returns the step's action as an A.
template <class A>
A action(std::string_view step, std::string_view setup = "") {
    const Scenario scenario = parsed(std::string(setup) + std::string(step) + "\n");
    if (scenario.steps.empty()) return A{};
    const Action& found = scenario.steps.back().action;
    if constexpr (std::is_constructible_v<decltype(FaultStep::fault), A>) {
        if (const auto* fault = std::get_if<FaultStep>(&found)) return std::get<A>(fault->fault);
    } else {
        return std::get<A>(found);
    }
    throw std::logic_error("the step is of another kind");
}

// Returns the errors of the text as a user sees them, or "" if there are none.
std::string complaints(std::string_view text, std::string_view file = "test.scenario");

// Returns the first line of each error, without the file: "2:12: there is no n6: ...".
std::vector<std::string> messages(std::string_view text);

// Returns "LINE:COLUMN: MESSAGE" for each warning. The text must have no errors.
std::vector<std::string> warnings(std::string_view text);

// Checks that the text causes exactly one warning, at "LINE:COLUMN", and that it contains `part`.
void expect_warning(std::string_view text, std::string_view place, std::string_view part);

// Returns the files in `folder` and below whose names end in `ending`, sorted.
std::vector<std::string> files_below(const std::string& folder, std::string_view ending);

}  // namespace whitewater::scenarios
