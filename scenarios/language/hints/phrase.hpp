// The words of a line that may not be a valid one.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace whitewater::scenarios {

using LineWords = std::vector<std::string>;

// Splits `text` at each separator, and leaves out empty pieces.
LineWords pieces_of(std::string_view text, char separator);

// Returns the words of a line, without its comment and the punctuation of other languages:
// "partition {n1, n2} {n3};" gives "partition n1 n2 | n3". Quoted words keep their quotes.
LineWords phrase_of(std::string_view line);

// Joins the words with spaces.
std::string line_of(const LineWords& phrase);

// Returns a form in which "AppendEntries", "append-entries", and "append_entries" are equal.
std::string folded(std::string_view word);

}  // namespace whitewater::scenarios
