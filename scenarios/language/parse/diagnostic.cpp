// Points at a place in a scenario's source text.
#include "scenarios/language/parse/lexer.hpp"
#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

namespace {

constexpr int max_shown_line = 400;  // characters

}  // namespace

Place place_of(const Scenario& scenario, const Spot& spot) {
    return {.file = scenario.source.file,
            .line = spot.line,
            .column = spot.column,
            .length = spot.length};
}

Diagnostic diagnostic_at(const Scenario& scenario, const Spot& spot, std::string message) {
    const std::vector<std::string>& lines = scenario.source.lines;
    Diagnostic diagnostic{place_of(scenario, spot), std::move(message), ""};
    const bool is_known = spot.line >= 1 && static_cast<std::size_t>(spot.line) <= lines.size();
    if (!is_known) return diagnostic;
    const std::string& line = lines[static_cast<std::size_t>(spot.line) - 1];
    if (columns_of(line) <= max_shown_line) diagnostic.source_line = line;
    return diagnostic;
}

}  // namespace whitewater::scenarios
