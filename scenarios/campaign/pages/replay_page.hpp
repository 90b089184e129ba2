// The page that replays a run: one HTML file that needs no network and no server.
#pragma once

#include <string>
#include <string_view>

#include "scenarios/report/result/replay_report.hpp"
#include "sim/base/bytes.hpp"

namespace whitewater::campaign {

// Returns the page. `trace` is a trace file in binary form. If it is empty, the page begins with
// runs to choose from. The browser treats the contents of the trace and the report as data, never
// as markup or script.
std::string replay_page(ByteView trace, const scenarios::ReplayReport& report);

// Encodes bytes as base64 (RFC 4648).
std::string base64(std::string_view bytes);

}  // namespace whitewater::campaign
