// Converts between the types of <whitewater/test.hpp> and those of the simulator.
#pragma once

#include <string>
#include <whitewater/test.hpp>

#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"

namespace whitewater::test::detail {

inline Node node_of(NodeId id) {
    return static_cast<Node>(id.value);
}

// Returns "1.5s", as steps write it.
inline std::string text_of(Duration duration) {
    return to_text(microseconds(duration.count()));
}

// Returns the first word of the step that injects it.
const char* verb_of(Outage::Kind kind);

// Returns the operation with this index in the history.
Operation operation_at(std::size_t index, const Case& live);

}  // namespace whitewater::test::detail
