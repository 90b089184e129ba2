// Points out when a violation may be due to how the history was recorded.
#pragma once

#include <cstddef>
#include <string>

#include "kv/linearizability/readers/store_history.hpp"
#include "tools/whitewater/histories/deadline.hpp"

namespace whitewater::tools {

// Returns a hint if the history is linearizable provided that a write which was recorded as failed
// did write what the wrong answer shows. Otherwise returns an empty string. `culprit` is the index
// of that answer in the log.
std::string hint_at_failed_write(const linearizability::Log& log, linearizability::StoreModel model,
                                 std::size_t culprit, const Deadline& deadline);

// Returns a hint if Knossos would accept this wrong answer, or else an empty string.
std::string hint_at_knossos(const linearizability::Log& log,
                            const linearizability::Operation& culprit);

}  // namespace whitewater::tools
