// Words and times as the command line and the report of a failure both print them.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "sim/base/time.hpp"

namespace whitewater {

// Returns the word, quoted if a shell would change or split it.
std::string shell_word(const std::string& word);

// Quotes the text for any POSIX shell, and leaves its line breaks and control characters in it.
std::string single_quoted(std::string_view text);

// Returns the time with six decimals: "0.205093s".
std::string time_with_six_decimals(Time time);

// Returns the text or, if it is longer than `most_bytes`, its beginning and "...".
std::string cut_to(std::string_view text, std::size_t most_bytes);

// Returns the text with a capital first letter, unless it begins with a name such as "n1".
std::string capitalized(std::string text);

// Wraps the text at spaces into lines of at most `width` characters. All but the first begin with
// `indent` spaces. A long word gets fewer spaces, and one that is longer than a line stays whole,
// because it may be a path. The result has no final newline.
// REQUIRES: `indent` < `width`.
std::string wrapped(std::string_view text, std::size_t width, std::size_t indent);

// Returns a shrunk scenario without its first comment, which states the finding.
std::string without_first_comment(std::string_view scenario);

}  // namespace whitewater
