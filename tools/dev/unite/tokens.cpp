// Reads code from which code_of() has removed comments and strings.
#include "tools/dev/unite/tokens.hpp"

#include <algorithm>

#include "tools/dev/unite/code.hpp"

namespace whitewater::source {

bool is_identifier(std::string_view token) {
    return !token.empty() && is_word_char(token[0]);
}

Tokens tokens_of(std::string_view code) {
    Tokens tokens;
    for (std::size_t at = 0; (at = code.find_first_not_of(" \t\r\n", at)) < code.size();) {
        std::size_t size = code.substr(at, 2) == "::" || code.substr(at, 2) == "->" ? 2 : 1;
        while (is_identifier(code.substr(at)) && is_identifier(code.substr(at + size))) ++size;
        tokens.push_back(code.substr(at, size));
        at += size;
    }
    return tokens;
}

std::size_t after_brackets(const Tokens& tokens, std::size_t at, std::string_view close) {
    const std::string_view open = tokens[at];
    for (int depth = 0; at < tokens.size(); ++at) {
        if (tokens[at] == open) ++depth;
        if (tokens[at] == close && --depth == 0) return at + 1;
    }
    return at;
}

Arity arity_at(const Tokens& tokens, std::size_t open) {
    const std::size_t close = after_brackets(tokens, open, ")") - 1;
    if (close == open + 1) return {0, 0};
    int count = 1;
    int certain = Arity().most;  // the number of those before the first that may be none
    bool has_pack = false;
    for (std::size_t at = open + 1; at < close; ++at) {
        const std::string_view token = tokens[at];
        if (token == "(") at = after_brackets(tokens, at, ")") - 1;
        if (token == "{") at = after_brackets(tokens, at, "}") - 1;
        has_pack |= token == "." && tokens[at + 1] == ".";
        if (has_pack || token == "<" || token == "[" || token == "=")
            certain = std::min(certain, count - 1);
        if (token == ",") ++count;
    }
    return {std::min(certain, count), has_pack ? Arity().most : count};
}

}  // namespace whitewater::source
