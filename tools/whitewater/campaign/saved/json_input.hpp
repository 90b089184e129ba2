// Reads the JSON that Whitewater wrote earlier. It may have been damaged or edited since.
#pragma once

#include <nlohmann/json.hpp>
#include <stdexcept>
#include <string>
#include <string_view>

#include "scenarios/runner/report.hpp"
#include "sim/base/result.hpp"
#include "tools/whitewater/campaign/simulation_options.hpp"

namespace whitewater::tools {

using Json = nlohmann::ordered_json;

// The version of the files in the folders of campaigns and failures. Their field "format" names it.
// Version 1 has no IDs, exemptions, or times, and is still read.
inline constexpr std::uint64_t folder_format_version = 2;

using scenarios::json_line;

// Parses the text, which begins at `place`, and passes it to `read`. Returns an error if it isn't
// JSON, if it names an unknown version of the format, or if `read` throws.
std::vector<Diagnostic> read_json(std::string_view text, Place place,
                                  const std::function<void(const Json&)>& read);

// Returns the value, or throws if it isn't a whole number from 0 on.
std::uint64_t count_in(const Json& json);

// Convert the options that can change a run or its verdict.
Json json_of(const VerdictOptions& options);
VerdictOptions verdict_options_in(const Json& json);

// Write and read the field "raft_flags". It is missing if there are none, and in older files.
void write_terms(Guest::Terms terms, Json& json);
Guest::Terms terms_in(const Json& json);

}  // namespace whitewater::tools
