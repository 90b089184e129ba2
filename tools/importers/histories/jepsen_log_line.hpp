// Finds the operation in a line of Jepsen's history.txt, its jepsen.log, or its console.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

namespace whitewater::linearizability {

// Returns where the process begins in a line such as one of these, or nullopt if it has no
// operation.
//
//     0 :invoke :read nil
//     INFO  jepsen.util - 0 :invoke :read nil
//     INFO [2026-01-02 10:00:00,001] jepsen worker 0 - jepsen.util 0 :invoke :read nil
//     2026-01-02 10:00:00,001{GMT} INFO [jepsen worker 0] jepsen.print: 0 :invoke :read nil
std::optional<std::size_t> start_of_operation(std::string_view written);

// Returns true if some line of the text is a Jepsen operation with :invoke.
bool has_logged_call(std::string_view written);

}  // namespace whitewater::linearizability
