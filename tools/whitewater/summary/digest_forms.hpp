// The forms of a summary for a terminal, a pull request, and a CI server. Any string may come from
// a guest or a damaged file, so each form escapes it.
#pragma once

#include <cstddef>
#include <string>

#include "scenarios/campaign/summarize/digest.hpp"

namespace whitewater::tools {

// Returns the text for a terminal with this many columns. With 0, nothing is wrapped.
std::string to_text(const campaign::Digest& digest, campaign::Length length,
                    std::size_t columns = 0);
// Returns the paragraph that the brief form of that text has for one failure.
std::string paragraph_of(const campaign::ListedFailure& failure, std::size_t columns);
// Returns GitHub's Markdown, in fewer than the 65,536 bytes that a comment may have.
std::string to_markdown(const campaign::Digest& digest);
std::string to_junit(const campaign::Digest& digest);

}  // namespace whitewater::tools
