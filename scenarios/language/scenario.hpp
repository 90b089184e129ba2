// A scenario as plain values: a cluster and the steps that happen to it.
//
//     Result<Scenario> parsed = parse(text, "quorum.scenario");
//     if (!parsed) for (const Diagnostic& d : parsed.errors()) std::cerr << to_text(d);
//
// tools/docs/language.md describes the language. A program may also change a scenario or build one
// from scratch. It must then call label(), and print() returns the scenario's text.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/language/out_of_line.hpp"
#include "scenarios/language/setup.hpp"
#include "scenarios/language/step.hpp"
#include "sim/base/result.hpp"

namespace whitewater::scenarios {

// The text that a scenario was parsed from. Error messages quote it, and print() keeps its
// comments. Empty if a program built the scenario. Comparisons ignore it.
struct Source {
    std::string file;                // as given to `parse`
    std::vector<std::string> lines;  // without line ends; line n is lines[n - 1]
    std::vector<SetupLine> setup;    // the setup lines in their order
    std::vector<std::string> below;  // comments after the last line, as Layout::above
    bool is_random = false;          // the swarm wrote it
    bool is_of_failure = false;      // it was saved with a failure, and is read to repeat that
    bool has_storm_limit = false;    // a storm ended its saved run, and ends a repetition, too

    // Returns true if a storm of events ends the scenario's run; see run/storm.hpp.
    bool may_storm() const { return is_random || has_storm_limit; }

    friend bool operator==(const Source&, const Source&) { return true; }
};

struct Scenario {
    DECLARE_SPECIAL_MEMBERS(Scenario);

    Setup setup;
    std::vector<Step> steps;  // including those of `repeat` blocks; see Step::depth
    Source source;

    // Compares the meaning. Comments and layout don't matter.
    friend bool operator==(const Scenario&, const Scenario&) = default;
};

// Returns the scenario that `text` describes, or its mistakes in the order of the lines. Lists at
// most 20 mistakes and then says how many more there are. Accepts any bytes and never throws.
// `change` may override the setup before the steps are checked against it.
Result<Scenario> parse(std::string_view text, std::string file_name,
                       const std::function<void(Setup&)>& change = {});

// Returns the canonical text, including comments. For every scenario `s` that parse() can return,
// parse(print(s)) == s. Prints a setup line if the source has it or if it changes a default.
std::string print(const Scenario& scenario);

// Returns the canonical text of one step or clause, without comments. For a chaos block, this is
// its first line.
std::string print(const Action& action);
std::string print(const ChaosClause& clause);

// Sets `text`, `cause`, and `ordinal` of every step and clause. Call it after changing a scenario.
void label(Scenario& scenario);

// Returns the place of `spot` in the scenario's file.
Place place_of(const Scenario& scenario, const Spot& spot);
// Returns the spot of the last setup line that has this setting. Its line is 0 if there is none.
Spot spot_of(const Scenario& scenario, Setting setting);

// Returns a diagnostic at `spot` that quotes the source line.
Diagnostic diagnostic_at(const Scenario& scenario, const Spot& spot, std::string message);

}  // namespace whitewater::scenarios
