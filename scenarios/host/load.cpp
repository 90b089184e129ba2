// Reads, parses, and checks scenario files.
#include "scenarios/host/load.hpp"

#include "scenarios/host/input.hpp"
#include "scenarios/language/hints/hints.hpp"
#include "scenarios/language/lint/warnings.hpp"
#include "scenarios/run/missing_features.hpp"
#include "scenarios/run/setup/overrides.hpp"
#include "sim/trace/files/file.hpp"

namespace whitewater::host {

using scenarios::Scenario;

Result<Scenario> load_scenario(const ScenarioFile& file) {
    const Result<std::string> text = read_scenario_text(file);
    if (!text) return text.errors();
    Result<Scenario> scenario = scenarios::parse_with_hints(*text, file.name);
    if (scenario || !file.name.ends_with(".trace")) return scenario;
    return about(file.name, "this is a trace; use 'whitewater replay' or 'whitewater view'");
}

Result<std::vector<Scenario>> load_scenarios(const std::vector<ScenarioFile>& files,
                                             const Words& settings, Notifier& notifier) {
    std::vector<Scenario> loaded;
    std::vector<Diagnostic> errors;
    std::vector<Diagnostic> warnings;
    for (const ScenarioFile& file : files) {
        Result<Scenario> parsed = load_scenario(file);
        if (!parsed) {
            errors.append_range(parsed.errors());
            continue;
        }
        errors.append_range(scenarios::override_setup(*parsed, settings));
        errors.append_range(scenarios::missing_features(*parsed));
        warnings.append_range(scenarios::warnings_about(*parsed));
        loaded.push_back(std::move(*parsed));
    }
    if (!errors.empty()) return errors;
    for (const Diagnostic& warning : warnings) notifier.on_warning(warning);
    return loaded;
}

Result<sim::Trace> load_trace(const std::string& file) {
    const Result<Bytes> bytes = read_input(file);
    if (!bytes) return bytes.errors();
    Result<sim::Trace> trace = sim::read_trace(*bytes, file);
    if (trace || !file.ends_with(".scenario")) return trace;
    return about(file,
                 "this is a scenario; for its trace, use 'whitewater run FILE --trace run.trace'");
}

}  // namespace whitewater::host
