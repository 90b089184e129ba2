// Questions about a scenario's steps that the parser, the runner, and the shrinker share.
#pragma once

#include <set>
#include <variant>
#include <vector>

#include "scenarios/language/fault.hpp"
#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

// Returns true if the scenario has a step of this kind, such as Chaos or Load.
template <class Kind>
bool has_step_of(const Scenario& scenario) {
    for (const Step& step : scenario.steps)
        if (std::holds_alternative<Kind>(step.action)) return true;
    return false;
}

// Returns true if a step upgrades or downgrades a server. Such a cluster begins on the old version.
inline bool mixes_versions(const Scenario& scenario) {
    for (const Step& step : scenario.steps) {
        const auto* request = std::get_if<Administration>(&step.action);
        if (request != nullptr && request->changes_version()) return true;
    }
    return false;
}

// Returns the settings and options that the step gives to some servers, or null if there are none.
inline const ServerSettings* new_settings_in(const Step& step) {
    const auto* request = std::get_if<Administration>(&step.action);
    return request == nullptr || request->settings.is_empty() ? nullptr : &request->settings;
}

// The keyword that marks a step as a quality of service: `ideally expect ...`. It needn't be
// reserved, because no line begins with a name.
inline constexpr const char* quality_word = "ideally";

// Returns true if the step may have `ideally`: it demands something, and later steps can run even
// if it fails. They can't after `await leader as boss`, because `boss` would name nobody.
inline bool can_be_quality(const Action& action) {
    if (const auto* await = std::get_if<Await>(&action)) return !await->name.has_value();
    if (const auto* operation = std::get_if<ClientOperation>(&action))
        return !operation->outcomes.empty();
    return std::holds_alternative<Expect>(action) || std::holds_alternative<Watch>(action) ||
           std::holds_alternative<Elect>(action);
}

// Returns the kinds of messages that the faults of steps and of chaos clauses select. A precaution
// is a fault with `just in case`.
enum class Precautions { included, skipped };
std::set<MessageKind> message_kinds_in(const Scenario& scenario, Precautions precautions);

// Returns the selectors in the order in which the step names them. A runner must resolve them
// together, because `rest` depends on the others.
std::vector<const Selector*> selectors_of(const FaultStep& step);
std::vector<Selector*> selectors_of(FaultStep& step);

}  // namespace whitewater::scenarios
