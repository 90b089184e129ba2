// Finds boolean parameters.
#include <fmt/format.h>

#include <cctype>

#include "tests/source/rules.hpp"

namespace whitewater::source {

namespace {

char next_visible(std::string_view code, std::size_t at) {
    while (at < code.size() && std::isspace(static_cast<unsigned char>(code[at])) != 0) ++at;
    return at < code.size() ? code[at] : '\0';
}

char last_visible(std::string_view code, std::size_t end) {
    while (end > 0 && std::isspace(static_cast<unsigned char>(code[end - 1])) != 0) --end;
    return end > 0 ? code[end - 1] : '\0';
}

bool ends_parameter(char c) {
    return c == ',' || c == ')';
}

std::size_t end_of(const Word& word) {
    return word.at + word.name.size();
}

// Returns the offset of the type whose `bool` is words[i], including a `const` before it.
std::size_t type_begin(const std::vector<Word>& words, std::size_t i) {
    return i > 0 && words[i - 1].name == "const" ? words[i - 1].at : words[i].at;
}

// Returns whether words[i] is the type and words[i + 1] the name of a boolean parameter.
bool is_boolean_parameter(std::string_view code, const std::vector<Word>& words, std::size_t i) {
    if (words[i].name != "bool") return false;
    const char before = last_visible(code, type_begin(words, i));
    if (before != '(' && before != ',') return false;
    const Word& name = words[i + 1];
    if (name.at != code.find_first_not_of(" \n", end_of(words[i]))) return false;
    const char after = next_visible(code, end_of(name));
    if (ends_parameter(after)) return true;
    return after == '=' && i + 2 < words.size() &&
           ends_parameter(next_visible(code, end_of(words[i + 2])));
}

// Returns whether the function converts its only parameter, as `Switch as_switch(bool on)` does.
bool is_conversion(std::string_view code, const std::vector<Word>& words, std::size_t i) {
    const bool is_only = last_visible(code, type_begin(words, i)) == '(' &&
                         next_visible(code, end_of(words[i + 1])) == ')';
    const std::size_t first = words[i].at == type_begin(words, i) ? i : i - 1;
    if (!is_only || first < 2) return false;
    const Word& result = words[first - 2];
    return result.name != "void" && result.name != "explicit" &&
           words[first - 1].at == code.find_first_not_of(" \n", end_of(result));
}

}  // namespace

Findings boolean_parameters(const SourceFile& file) {
    Findings findings;
    if (!is_cpp(file.path) || file.path.starts_with("tests/")) return findings;
    const std::string code = code_of(file.text);
    const std::vector<Word> words = words_of(code);
    for (std::size_t i = 0; i + 1 < words.size(); ++i)
        if (is_boolean_parameter(code, words, i) && !is_conversion(code, words, i))
            findings.push_back(
                {file.path, words[i].line,
                 fmt::format("boolean parameter '{}': use an enum, which explains the call",
                             words[i + 1].name)});
    return findings;
}

}  // namespace whitewater::source
