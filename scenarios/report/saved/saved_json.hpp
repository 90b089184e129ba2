// JSON that Whitewater saves. It may have been damaged or edited when it is read again.
#pragma once

#include <functional>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "sim/base/result.hpp"

namespace whitewater::scenarios {

using Json = nlohmann::ordered_json;

// Parses the text, which begins at `place`, and passes it to `read`. Returns an error if it isn't
// JSON, if it names an unknown version of the format, or if `read` throws.
std::vector<Diagnostic> read_json(std::string_view text, Place place,
                                  const std::function<void(const Json&)>& read);

// Returns the value that the text holds, or throws if it isn't JSON. Each unit that calls the
// library's parser itself takes seconds longer to compile.
Json parse_json(std::string_view text);

// Returns the value, or throws if it isn't a whole number from 0 on.
std::uint64_t count_in(const Json& json);

// Returns the text of a file that people commit, with one value per line.
std::string readable_json(const Json& json);

}  // namespace whitewater::scenarios
