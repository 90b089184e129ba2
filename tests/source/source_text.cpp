// Separates the code of a file from its comments and strings.
#include "tests/source/source_text.hpp"

#include <fmt/format.h>

namespace whitewater::source {

std::string to_text(const Findings& findings) {
    std::string text;
    for (const Finding& finding : findings)
        text += fmt::format("{}:{}: {}\n", finding.path, finding.line, finding.message);
    return text;
}

std::vector<Word> words_of(std::string_view code) {
    std::vector<Word> words;
    int line = 1;
    for (std::size_t at = 0; at < code.size();) {
        if (!is_word_char(code[at])) {
            line += code[at++] == '\n' ? 1 : 0;
            continue;
        }
        std::size_t end = at;
        while (end < code.size() && is_word_char(code[end])) ++end;
        const std::string name(code.substr(at, end - at));
        const bool continues = code.substr(0, at).ends_with("::") && !words.empty() && at >= 3 &&
                               is_word_char(code[at - 3]);
        words.push_back({name, continues ? words.back().qualified + "::" + name : name, at, line});
        at = end;
    }
    return words;
}

}  // namespace whitewater::source
