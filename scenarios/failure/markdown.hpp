// Any text as GitHub's Markdown.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace whitewater::scenarios {

// Returns the text on one line, such that Markdown finds no markup in it, and GitHub no mention.
// Cuts it after 1,200 bytes.
std::string prose(std::string_view text);

// Returns a block of code.
std::string fenced(std::string_view language, std::string_view text, std::size_t most_bytes);

}  // namespace whitewater::scenarios
