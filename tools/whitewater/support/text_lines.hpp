// Formats counts and times, and wraps lines of text.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "scenarios/failure/words.hpp"

namespace whitewater::tools {

// Returns "1 event" or "2 events".
std::string counted(std::uint64_t count, const char* what);

using scenarios::full_time;

// Wraps the text at spaces into lines of at most `width` characters. All but the first begin with
// `indent` spaces. A word that is longer than a line is split. The result has no final newline.
// REQUIRES: `indent` < `width`.
std::string wrapped(std::string_view text, std::size_t width, std::size_t indent);

// Wraps each line of the text. The rest of a line is indented by `more` spaces more than its start.
// Our own commands stay whole, so that people can copy them. If `width` is 0, returns the text.
std::string wrapped_lines(std::string_view text, std::size_t width, std::size_t more = 2);

// Returns the width of the terminal behind the descriptor, or 0 if it is not a terminal. 1 is
// standard output.
std::size_t terminal_width(int descriptor = 1);

}  // namespace whitewater::tools
