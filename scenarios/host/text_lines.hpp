// Splits, escapes, and compares lines of text.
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

// Returns `lines` without the lines of `others`. Each line there removes only one equal line.
std::vector<std::string> without_lines(std::vector<std::string> lines,
                                       const std::vector<std::string>& others);

}  // namespace whitewater::host
