// Wraps text to the width of a terminal.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace whitewater::tools {

// Returns the width of the terminal behind the descriptor, or 0 if it is not a terminal. 1 is
// standard output.
std::size_t terminal_width(int descriptor = 1);

// Wraps each line of the text. The rest of a line is indented by `extra_indent` spaces more than
// its start. An indented command of ours goes on after a backslash, so that people can paste it. A
// line with carets under it stays whole. If `width` is 0, nothing is wrapped. If there is a
// `decorate`, each line passes through it after it was wrapped.
std::string wrapped_lines(std::string_view text, std::size_t width, std::size_t extra_indent = 2,
                          std::string (*decorate)(std::string_view) = nullptr);

// Returns a scenario whose first comment is wrapped again for this width, unless that is 0.
std::string with_wrapped_comment(std::string_view scenario, std::size_t width);

}  // namespace whitewater::tools
