// The server's log: one JSON object per line, on standard error.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

namespace whitewater::server {

enum class Level : std::uint8_t { info, warning, error };
using LogField = std::pair<std::string_view, std::variant<std::string, std::uint64_t>>;

// Writes {"time":"2025-01-31T12:00:00.000000Z","level":"info","event":...} with these fields. A
// line that repeats one of the last ten seconds is left out.
void log(Level level, std::string_view event, std::initializer_list<LogField> fields = {});

}  // namespace whitewater::server
