// The calls of a state machine that a fault can make fail.
#pragma once

#include <cstdint>

namespace whitewater {

enum class StateMachineCall : std::uint8_t { snapshot, restore };

}  // namespace whitewater
