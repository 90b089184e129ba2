// The server's log: one JSON object per line, on standard error.
#pragma once

#include <cstdint>
#include <nlohmann/json.hpp>
#include <string_view>

namespace whitewater::server {

enum class Level : std::uint8_t { info, warning, error };

// Writes {"time":"2025-01-31T12:00:00.000000Z","level":"info","event":...} with these fields. A
// line that repeats one of the last ten seconds is left out.
void log(Level level, std::string_view event,
         const nlohmann::ordered_json& fields = nlohmann::ordered_json::object());

}  // namespace whitewater::server
