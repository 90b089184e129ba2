// Passes requests and answers through the module's memory. The page's side of this is
// tools/page/ui/src/engine/instance.ts.
//
// The page writes a request, and calls one of the functions whose name begins with `whitewater_`.
// The result points to the number of parts, followed by the address and the size of each. The first
// part says why the call failed, and is normally empty. All stay valid until the next call.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/trace/trace.hpp"

namespace whitewater::live {

using Parts = std::vector<std::string>;
using PartTable = const std::uintptr_t*;

std::string_view request();

// Returns a whole binary trace in today's format. Throws an exception that says what is damaged.
sim::Trace trace_in(std::string_view file);

// Returns the parts that `work` makes, or the message of its exception.
PartTable answer_of(const std::function<Parts()>& work);

}  // namespace whitewater::live
