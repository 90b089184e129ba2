// Words that people know from elsewhere, and what this language calls the same thing.
#pragma once

#include <string_view>
#include <vector>

namespace whitewater::scenarios {

// Returns what `word` is called here, such as "isolate" for "disconnect". The answer starts with
// one of the candidates. Returns "" if there is none.
std::string_view our_word_for(std::string_view word,
                              const std::vector<std::string_view>& candidates);

}  // namespace whitewater::scenarios
