// How the code that runs an adapter tells its caller something, because it prints nothing itself.
#pragma once

#include <functional>
#include <string_view>

namespace whitewater::adapters {

// Receives a remark for the user, escaped and without a line break at its end. It may be empty.
using OnNote = std::function<void(std::string_view)>;

}  // namespace whitewater::adapters
