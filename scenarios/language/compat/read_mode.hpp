// The earlier name of ReadMethod, for programs that use the installed headers.
#pragma once

namespace whitewater::scenarios {

enum class ReadMethod;
using ReadMode = ReadMethod;

}  // namespace whitewater::scenarios
