// Copies, moves, and compares the actions of steps, so that this code is compiled only once.
#include "scenarios/language/step.hpp"
#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

Action::Action() = default;
Action::Action(const ActionVariant& other) : ActionVariant(other) {}
Action::Action(const Action& other) = default;
Action::Action(Action&& other) noexcept = default;
Action& Action::operator=(const Action& other) = default;
Action& Action::operator=(Action&& other) noexcept = default;
Action::~Action() = default;

bool operator==(const Action& a, const Action& b) {
    return a == static_cast<const ActionVariant&>(b);
}

bool operator==(const Action& a, const ActionVariant& b) {
    return static_cast<const ActionVariant&>(a) == b;
}

void ServerSettings::apply_to(Setup& setup) const {
    Setup values;
    values.raft = raft;
    copy_settings(written, std::move(values), setup);
    for (const auto& [name, value] : options) setup.options[name] = value;
}

DEFINE_SPECIAL_MEMBERS(Scenario);

}  // namespace whitewater::scenarios
