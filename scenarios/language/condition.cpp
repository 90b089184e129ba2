// Lists the kinds of conditions.
#include "scenarios/language/condition.hpp"

namespace whitewater::scenarios {

namespace {

template <class... Kinds>
std::vector<Condition::Test> one_of_each(const std::variant<Kinds...>&) {
    return {Kinds{}...};
}

}  // namespace

std::vector<Condition::Test> condition_kinds() {
    return one_of_each(Condition::Test());
}

Syntax syntax_of(Condition::Test& test) {
    return std::visit([](auto& kind) { return kind.syntax(); }, test);
}

}  // namespace whitewater::scenarios
