// Explains a value that came back more often than it can have been written.
#pragma once

#include <string>

#include "kv/linearizability/explain/answer_text.hpp"
#include "kv/linearizability/explain/reduction.hpp"

namespace whitewater::linearizability {

// If values repeat, a read may be wrong only because all writes of its value are used up. Going
// back from the culprit, the value was there, before that it wasn't, and earlier it was there
// again. Each time it came back, an operation wrote it in between, and no operation did so twice.
//
// Returns an empty string if there were enough writes. Claims only what is certain.
//
// REQUIRES: the culprit shows the value that it saw.
std::string came_back_too_often(const History& history, const Reduced& reduced,
                                NamedWrites* origins = nullptr);

}  // namespace whitewater::linearizability
