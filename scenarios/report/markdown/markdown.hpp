// Embeds arbitrary text safely in GitHub's Markdown.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace whitewater::scenarios {

// Returns the text on one line, such that Markdown finds no markup within it, and GitHub no
// mention. At the start of a line, "- " or "1. " still begins a list. Cuts it after 1,200 bytes.
std::string markdown_escaped(std::string_view text);

// Returns the text as a fenced code block, truncated after `most_bytes`.
std::string fenced(std::string_view language, std::string_view text, std::size_t most_bytes);

}  // namespace whitewater::scenarios
