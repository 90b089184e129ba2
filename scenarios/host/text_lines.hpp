// Escapes, compares, and wraps lines of text.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/words.hpp"

#include "sim/base/text.hpp"

namespace whitewater::host {

// Returns the text as HTML or XML, cut after about `max_bytes` bytes. REQUIRES: it is printable.
std::string markup_of(std::string_view text, std::size_t max_bytes = SIZE_MAX);

// Removes the comment with which a scenario begins, and returns its words as one line.
std::string take_comment(std::string_view& scenario);

// Wraps each line of the text. The rest of a line is indented by `extra_indent` spaces more than
// its start. An indented command of ours goes on after a backslash, so that people can paste it. A
// line with carets under it stays whole. If `width` is 0, nothing is wrapped. If there is a
// `decorate`, each line passes through it after it was wrapped.
std::string wrapped_lines(std::string_view text, std::size_t width, std::size_t extra_indent = 2,
                          std::string (*decorate)(std::string_view) = nullptr);

// Returns a scenario whose first comment is wrapped again for this width, unless that is 0.
std::string with_wrapped_comment(std::string_view scenario, std::size_t width);

// Returns `lines` without the lines of `others`. Each line there removes only one equal line.
std::vector<std::string> without_lines(std::vector<std::string> lines,
                                       const std::vector<std::string>& others);

// Returns the width of the terminal behind the descriptor, or 0 if it is not a terminal. 1 is
// standard output.
std::size_t terminal_width(int descriptor = 1);

}  // namespace whitewater::host
