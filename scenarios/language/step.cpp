// Copies, moves, and compares actions. step.hpp says why this is compiled only here.
#include "scenarios/language/step.hpp"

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

}  // namespace whitewater::scenarios
