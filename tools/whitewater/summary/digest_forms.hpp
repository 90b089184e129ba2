// The forms of a summary for a terminal, a pull request, and a CI server. Any string may come from
// a guest or a damaged file, so each form escapes it.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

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

// The words that these forms share.

// Returns the failure's `scenario_files`, or else its ID.
std::string id_or_files_of(const campaign::ListedFailure& failure);
// Returns the names of the failures with this status as one line; empty if there are none.
std::string line_of_all(campaign::ListedFailure::Status status,
                        const std::vector<campaign::ListedFailure>& failures);
// Returns "FAILED  safety: " or "passed: ", and the totals.
std::string verdict_line(const campaign::Digest& digest);
// Returns the lines about what no run has tried. The brief form has at most three, whose last one
// names all that don't fit.
std::vector<std::string> untried_lines(const campaign::Digest& digest, campaign::Length length);

}  // namespace whitewater::tools
