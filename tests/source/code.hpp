// Separates the code of a C++ file from its comments and strings.
#pragma once

#include <string>
#include <string_view>

namespace whitewater::source {

// Returns true for the characters of identifiers and numbers.
bool is_word_char(char c);

// Returns `text` with spaces instead of comments, the insides of literals, and preprocessor lines.
// All other characters and all newlines stay in place.
std::string code_of(std::string_view text);

}  // namespace whitewater::source
