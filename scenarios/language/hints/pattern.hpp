// Patterns, which translate a line from the way that people guess into the language.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/language/parse/scope.hpp"

namespace whitewater::scenarios {

// The words of a line that may not be a valid one.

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

// A way to say something. `guess` must match a whole line, and has these parts:
//
//     up,alive    one of these words, compared by folded()
//     is?         an optional word
//     ...         any words, which are dropped, but never a negation
//     A B         one or more nodes      C     a client
//     D E         a duration or a range  N     a number
//     P           a percentage           K V   any word but a comparison
//     X Y         any words, or none     W     expect, await, always, or never
//     O           a comparison
//
// `meant` has one or more lines, in which those letters stand for what they have matched. Further
// idioms may apply to them. A line that starts with '#' is a remark for the user.
struct Idiom {
    std::string_view guess;
    std::string_view meant;
};

struct Rewording {
    std::vector<std::string> lines;
    std::size_t dropped_words = 0;
};

// An idiom that is prepared for matching.
class IdiomPattern {
  public:
    struct Part {
        char placeholder = 0;  // a capital letter, '.' for "...", or 0 for `choices`
        LineWords choices;
        bool is_optional = false;
    };

    explicit IdiomPattern(const Idiom& idiom);

    // Returns a rewording for each way in which the phrase matches. `scope` has the names of nodes.
    std::vector<Rewording> reword(const LineWords& phrase, const Scope& scope) const;

  private:
    std::vector<Part> parts_;
    std::string_view meant_;
};

// The tables of what people write before they know the language. If two idioms give equally close
// corrections, the earlier one wins.

std::span<const Idiom> setup_idioms();
std::span<const Idiom> condition_idioms();
std::span<const Idiom> fault_idioms();
// Returns the idioms of the remaining steps, and those that apply to any line.
std::span<const Idiom> step_idioms();

}  // namespace whitewater::scenarios
