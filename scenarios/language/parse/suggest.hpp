// Suggests a correction for a mistyped word.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace whitewater::scenarios {

// Returns the optimal string alignment distance: the smallest number of insertions, deletions,
// replacements, and swaps of adjacent letters that turns `a` into `b`.
std::size_t edit_distance(std::string_view a, std::string_view b);

// Returns the candidate with the smallest distance to `word`, and the first one of several. Returns
// "" if more than a third of the letters differ. One wrong letter is always accepted.
std::string_view closest(std::string_view word, const std::vector<std::string_view>& candidates);

// Returns "; did you mean 'mate'?", or "" if no candidate is close enough. Also knows words from
// elsewhere, such as "kill" for "crash".
std::string did_you_mean(std::string_view word, const std::vector<std::string_view>& candidates);

// Returns what `word` is called here, such as "isolate" for "disconnect". The answer starts with
// one of the candidates. Returns "" if there is none.
std::string_view our_word_for(std::string_view word,
                              const std::vector<std::string_view>& candidates);

}  // namespace whitewater::scenarios
