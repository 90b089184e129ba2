// Reads the JSON that Whitewater wrote earlier. It may have been damaged or edited since.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "scenarios/failure/files.hpp"
#include "scenarios/runner/report.hpp"
#include "sim/base/result.hpp"
#include "tools/whitewater/campaign/simulation_options.hpp"

namespace whitewater::tools {

using Json = nlohmann::ordered_json;

using scenarios::folder_format_version;
using scenarios::json_line;
using scenarios::json_of;

// Parses the text, which begins at `place`, and passes it to `read`. Returns an error if it isn't
// JSON, if it names an unknown version of the format, or if `read` throws.
std::vector<Diagnostic> read_json(std::string_view text, Place place,
                                  const std::function<void(const Json&)>& read);

// Does the same with the content of a file.
std::vector<Diagnostic> read_json_file(const std::string& name,
                                       const std::function<void(const Json&)>& read);

// Returns the value, or throws if it isn't a whole number from 0 on.
std::uint64_t count_in(const Json& json);

// Reads what json_of() wrote.
VerdictOptions verdict_options_in(const Json& json);

// Reads the field "raft_flags". It is missing if there are none, and in older files.
Guest::Terms terms_in(const Json& json);

}  // namespace whitewater::tools
