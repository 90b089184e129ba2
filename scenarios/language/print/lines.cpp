// Groups settings into lines, and counts lines as the printer writes them.
#include "scenarios/language/print/lines.hpp"

#include <algorithm>
#include <utility>

#include "scenarios/language/print/print.hpp"

namespace whitewater::scenarios {

// Each statement gets one line. So does each log that some nodes share, and each option.
std::vector<SetupLine> lines_for(const Setup& setup) {
    std::vector<SetupLine> lines;
    std::string_view statement;
    for (const Setting setting : changed_settings(setup)) {
        if (setting == Setting::option) continue;
        const std::string_view before = std::exchange(statement, statement_of(setting));
        if (statement != before) lines.emplace_back();
        lines.back().settings.insert(setting);
    }
    for (const auto& log : setup.logs) {
        const auto same = std::ranges::find_if(lines, [&](const SetupLine& line) {
            return !line.logs_of.is_empty() && setup.logs.at(line.logs_of.lowest()) == log.second;
        });
        SetupLine& line = same != lines.end() ? *same : lines.emplace_back();
        line.settings.insert(Setting::log);
        line.logs_of.insert(log.first);
    }
    for (const auto& option : setup.options)
        lines.push_back({{Setting::option}, {}, {}, {}, option.first});
    return lines;
}

void lay_out(Scenario& scenario) {
    label(scenario);
    std::vector<SetupLine>& setup = scenario.source.setup;
    if (setup.empty()) setup = lines_for(scenario.setup);
    int line = 0;
    const auto place = [&line](auto& part) {
        const std::vector<std::string>& above = part.layout.above;
        const bool starts_file_blank = line == 0 && !above.empty() && above.front().empty();
        line += static_cast<int>(above.size()) + (starts_file_blank ? 0 : 1);
        part.at.line = line;
    };
    for (SetupLine& written : setup) place(written);
    for (Step& step : scenario.steps) {
        const std::vector<std::string>& above = step.layout.above;
        const bool is_first = &step == scenario.steps.data();
        if (is_first && line > 0 && (above.empty() || !above.front().empty())) ++line;
        place(step);
        if (auto* chaos = std::get_if<Chaos>(&step.action))
            for (ChaosClause& clause : chaos->clauses) place(clause);
    }
}

}  // namespace whitewater::scenarios
