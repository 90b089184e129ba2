// Looks options and operations up by their names.
#include "scenarios/run/setup/options.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "scenarios/language/applicability.hpp"
#include "scenarios/language/step_queries.hpp"

namespace whitewater::scenarios {

using raft::guest::Adapter;
using raft::guest::Option;

namespace {

// Returns the mistake with the valid choices, or says that there are none.
std::string with_choices(const std::string& mistake, const std::vector<std::string>& known,
                         Remedy remedy) {
    if (known.empty()) return mistake + ", and no other";
    return with_remedy(mistake, fmt::format("known: {}", fmt::join(known, " ")), remedy);
}

// Returns an error for each step or chaos clause that names an operation which the adapter doesn't
// declare. `adapter` is null for our own Raft, which has none.
std::vector<Diagnostic> operation_mistakes(const Adapter* adapter, const Scenario& scenario,
                                           Remedy remedy) {
    std::vector<Diagnostic> mistakes;
    const auto known = adapter == nullptr ? std::vector<std::string>() : adapter->operations();
    // `request` is an Administration or a ChaosRequest, or null for any other action. Only `do`
    // names an operation.
    const auto check = [&](const auto* request, const Spot& spot) {
        if (request == nullptr || request->operation.empty() ||
            std::ranges::contains(known, request->operation))
            return;
        const std::string mistake = fmt::format(
            "{} has no operation '{}'",
            adapter == nullptr ? "Whitewater's own Raft" : adapter->name(), request->operation);
        mistakes.push_back(diagnostic_at(scenario, spot, with_choices(mistake, known, remedy)));
    };
    for (const Step& step : scenario.steps) {
        check(std::get_if<Administration>(&step.action), step.at);
        if (const auto* chaos = std::get_if<Chaos>(&step.action))
            for (const ChaosClause& clause : chaos->clauses)
                check(std::get_if<ChaosRequest>(&clause.action), clause.at);
    }
    return mistakes;
}

// Returns why a server can't restart with this value of an option, or "" if it can.
std::string mistake_at_restart(const Adapter* adapter, const std::string& name,
                               const std::string& value, Remedy remedy) {
    std::string mistake = option_mistake(adapter, name, value, remedy);
    if (!mistake.empty()) return mistake;
    const ww_raft& raft = adapter->functions();
    for (const char* option : {raft.files_option, raft.rot_option, raft.save_errors_option})
        if (option != nullptr && name == option)
            return fmt::format(
                "the option '{}' says how the disks are simulated, so only the setup can set it",
                name);
    return {};
}

}  // namespace

// Returns why the adapter has no such option or value, with the valid choices, or "" if it has.
// `adapter` is null for our own Raft.
std::string option_mistake(const Adapter* adapter, const std::string& name,
                           const std::string& value, Remedy remedy) {
    if (adapter == nullptr)
        return fmt::format("Whitewater's own Raft has no option '{}'; name the Raft that has it",
                           name);
    std::vector<std::string> names;
    for (const Option& option : adapter->options()) {
        names.push_back(option.name);
        if (option.name != name) continue;
        if (std::ranges::contains(option.values, value)) return {};
        return with_choices(fmt::format("the option '{}' has no value '{}'", name, value),
                            option.values, remedy);
    }
    return with_choices(fmt::format("{} has no option '{}'", adapter->name(), name), names, remedy);
}

std::vector<Diagnostic> option_mistakes(const Adapter* adapter, const Scenario& scenario,
                                        Remedy remedy) {
    std::vector<Diagnostic> mistakes = operation_mistakes(adapter, scenario, remedy);
    for (const auto& [name, value] : scenario.setup.options) {
        const std::string mistake = option_mistake(adapter, name, value, remedy);
        if (mistake.empty()) continue;
        Spot spot;  // stays at line 0 if a program set the option
        for (const SetupLine& line : scenario.source.setup)
            if (line.option == name) spot = line.at;
        mistakes.push_back(diagnostic_at(scenario, spot, mistake));
    }
    for (const Step& step : scenario.steps) {
        const ServerSettings* settings = new_settings_in(step);
        if (settings == nullptr) continue;
        for (const auto& [name, value] : settings->options) {
            const std::string mistake = mistake_at_restart(adapter, name, value, remedy);
            if (!mistake.empty()) mistakes.push_back(diagnostic_at(scenario, step.at, mistake));
        }
    }
    return mistakes;
}

std::map<std::string, std::vector<std::string>> option_choices(const Adapter& adapter) {
    std::map<std::string, std::vector<std::string>> choices;
    for (const Option& option : adapter.options()) choices[option.name] = option.values;
    // The swarm doesn't draw the option that selects a storage engine. That engine is part of the
    // code under test, so the user chooses it.
    if (const char* store = adapter.functions().files_option) choices.erase(store);
    return choices;
}

std::vector<std::string> option_values(const std::vector<Option>& declared,
                                       const std::vector<std::string>& chosen) {
    std::vector<std::string> values;
    for (const Option& option : declared) {
        values.push_back(option.values.front());
        for (const std::string& choice : chosen)
            if (choice.starts_with(option.name + "="))
                values.back() = choice.substr(option.name.size() + 1);
    }
    return values;
}

}  // namespace whitewater::scenarios
