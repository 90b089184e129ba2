// Shows where two long values differ, because their short forms may look the same.
#pragma once

#include <string>
#include <vector>

#include "kv/linearizability/recorded/log.hpp"

namespace whitewater::tools {

// Returns a sentence for each such pair among the values of these operations, but only a few.
std::vector<std::string> hidden_differences(const linearizability::Log& log,
                                            const std::vector<std::size_t>& operations);

}  // namespace whitewater::tools
