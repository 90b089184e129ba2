// Reads the JSON that Whitewater wrote earlier. It may have been damaged or edited since.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "scenarios/report/saved/files.hpp"
#include "scenarios/report/saved/saved_json.hpp"
#include "scenarios/report/result/run_report.hpp"
#include "sim/base/result.hpp"
#include "tools/whitewater/campaign/options/simulation_options.hpp"

namespace whitewater::tools {

using scenarios::count_in;
using scenarios::Json;
using scenarios::read_json;

using scenarios::folder_format_version;
using scenarios::json_line;
using scenarios::json_of;

// Calls read_json() with the content of a file.
std::vector<Diagnostic> read_json_file(const std::string& name,
                                       const std::function<void(const Json&)>& read);

// Reads the options that json_of() has written.
VerdictOptions verdict_options_in(const Json& json);

// Reads the field "raft_flags". It is missing if there are none, and in older files.
Guest::Terms terms_in(const Json& json);

}  // namespace whitewater::tools
