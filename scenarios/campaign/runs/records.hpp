// The plan of a campaign and the results of its runs, as JSON.
#pragma once

#include <string>
#include <string_view>

#include "scenarios/campaign/plan/plan.hpp"
#include "scenarios/campaign/runs/runs.hpp"

namespace whitewater::campaign {

// Return one line, with its line break.
std::string to_json(const Plan& plan);
std::string to_json(const RunRecord& record);
std::string to_json(const std::vector<Duration>& times);

// Read what these wrote. They accept any bytes. `place` is where the text begins.
Result<Plan> plan_in_file(const std::string& name);
Result<RunRecord> parse_record(std::string_view text, const Place& place);
std::vector<Diagnostic> add_times(const std::string& name, std::vector<Duration>& times);

}  // namespace whitewater::campaign
