// Splits C++ code into tokens, and finds their brackets.
#pragma once

#include <limits>
#include <string_view>
#include <vector>

namespace whitewater::source {

using Tokens = std::vector<std::string_view>;

// Returns the words and the signs of `code`. Only "::" and "->" are signs of two characters.
Tokens tokens_of(std::string_view code);

// Returns true for a name, a keyword, or a number.
bool is_identifier(std::string_view token);

// Returns the index after the bracket that closes the one at `at`.
std::size_t after_brackets(const Tokens& tokens, std::size_t at, std::string_view close);

// Bounds on a number of arguments. They are apart if a "," may be inside angle brackets.
struct Arity {
    int least = 0;
    int most = std::numeric_limits<int>::max();
};

// Counts the arguments or parameters in the list at `open`.
Arity arity_at(const Tokens& tokens, std::size_t open);

}  // namespace whitewater::source
