// Copies single settings from one setup to another.
#include "scenarios/run/setup/overrides.hpp"

#include <fmt/format.h>

namespace whitewater::scenarios {

namespace {

Diagnostic mistake(const std::string& message) {
    return {.place = {"--set", 0, 0, 1}, .message = message, .source_line = {}};
}

void copy(Setting setting, Setup from, Setup& to) {
    if (setting == Setting::option) from.options.merge(to.options);  // the others stay
    const SettingRows given = setting_rows(from);
    const SettingRows rows = setting_rows(to);
    for (std::size_t i = 0; i < rows.size(); ++i)
        if (rows[i].setting == setting) copy_value(given[i], rows[i]);
}

// Parses the scenario again, which checks the steps against the new setup. For example, n5 doesn't
// exist after --set nodes=3.
std::vector<Diagnostic> errors_in_steps(const Scenario& scenario) {
    std::string text;
    for (const std::string& line : scenario.source.lines) text += line + "\n";
    if (text.empty()) text = print(scenario);  // a program built it
    const Result<Scenario> again =
        parse(text, scenario.source.file, [&](Setup& setup) { setup = scenario.setup; });
    return again ? std::vector<Diagnostic>() : again.errors();
}

}  // namespace

std::vector<Diagnostic> override_setup(Scenario& scenario, const std::vector<std::string>& settings,
                                       std::set<Setting>* named) {
    for (const std::string& setting : settings) {
        std::string line = setting;
        const std::size_t equals = line.find('=');
        if (equals == std::string::npos)
            return {mistake(fmt::format("'{}' has no '='; write, for example, nodes=7", setting))};
        line[equals] = ' ';
        // A scenario needs a step, so the second line adds one. There must be no other.
        const Result<Scenario> parsed = parse(line + "\nwait 1ms\n", "--set");
        if (!parsed) return parsed.errors();
        if (parsed->steps.size() != 1 || parsed->source.setup.empty() ||
            !parsed->setup.logs.empty())
            return {mistake(fmt::format("'{}' is not a setting", setting))};
        if (!parsed->source.setup.front().layout.beside.empty())
            return {
                mistake(fmt::format("'#' would start a comment in '{}'; put the value in "
                                    "double quotes",
                                    setting))};
        for (const SetupLine& written : parsed->source.setup)
            for (const Setting one : written.settings) {
                copy(one, parsed->setup, scenario.setup);
                if (named != nullptr) named->insert(one);
            }
    }
    return settings.empty() ? std::vector<Diagnostic>() : errors_in_steps(scenario);
}

}  // namespace whitewater::scenarios
