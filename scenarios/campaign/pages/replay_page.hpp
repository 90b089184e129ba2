// The page that replays a run: one HTML file that needs no network and no server.
#pragma once

#include <string>
#include <string_view>

#include "scenarios/explain/explanation.hpp"
#include "scenarios/host/notifier.hpp"
#include "scenarios/report/result/replay_report.hpp"
#include "scenarios/report/result/run_report.hpp"
#include "sim/base/bytes.hpp"

namespace whitewater::campaign {

// Returns the page. `trace` is a trace file in binary form. If it is empty, the page begins with
// runs to choose from. The browser treats the contents of the trace and the report as data, never
// as markup or script.
std::string replay_page(ByteView trace, const scenarios::ReplayReport& report);

// Returns what the page says about a run.
scenarios::ReplayReport replay_report_of(const sim::Trace& trace,
                                         const scenarios::RunResult& result,
                                         const explain::Explanation& explanation,
                                         const std::string& reproduction);

// Notes each step that the explanation leaves out because the trace contradicts it. For a run that
// has just happened, that is a bug in Whitewater.
void note_refuted_steps(const explain::Explanation& explanation, host::Notifier& notifier);

// Encodes bytes as base64 (RFC 4648).
std::string base64(std::string_view bytes);

}  // namespace whitewater::campaign
