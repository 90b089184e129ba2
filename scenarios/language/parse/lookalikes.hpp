// Finds the characters that word processors and web pages put in place of those of the language.
#pragma once

#include <optional>
#include <string>

#include "scenarios/language/parse/lexer.hpp"

namespace whitewater::scenarios {

struct Lookalike {
    Spot place;
    std::string name;    // "a smart quote (U+201C)"
    std::string advice;  // "write \" instead"
};

// Returns the first look-alike character, such as a smart quote, that is outside of quotes and was
// probably not meant as part of a key or value. An apostrophe in the middle of a word counts only
// if that word is at `mistake`, where the line could not be read.
std::optional<Lookalike> first_lookalike(const LexedLine& line, const Spot& mistake = {});

}  // namespace whitewater::scenarios
