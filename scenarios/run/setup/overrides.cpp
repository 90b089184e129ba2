// Copies single settings from one setup to another.
#include "scenarios/run/setup/overrides.hpp"

#include <fmt/format.h>

namespace whitewater::scenarios {

namespace {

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
            return {about("--set",
                          fmt::format("'{}' has no '='; write, for example, nodes=7", setting))};
        line[equals] = ' ';
        // A scenario needs a step, so the second line adds one. There must be no other.
        const Result<Scenario> parsed = parse(line + "\nwait 1ms\n", "--set");
        if (!parsed) return parsed.errors();
        if (parsed->steps.size() != 1 || parsed->source.setup.empty() ||
            !parsed->setup.logs.empty())
            return {about("--set", fmt::format("'{}' is not a setting", setting))};
        if (!parsed->source.setup.front().layout.beside.empty())
            return {
                about("--set", fmt::format("'#' would start a comment in '{}'; put the value in "
                                           "double quotes",
                                           setting))};
        Setup given = parsed->setup;
        given.options.insert_range(scenario.setup.options);  // the other options stay
        for (const SetupLine& written : parsed->source.setup) {
            copy_settings(written.settings, given, scenario.setup);
            if (named != nullptr) named->insert_range(written.settings);
        }
    }
    return settings.empty() ? std::vector<Diagnostic>() : errors_in_steps(scenario);
}

}  // namespace whitewater::scenarios
