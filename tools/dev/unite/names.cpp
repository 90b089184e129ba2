// Reads the uses of names in the code and the macros of a file, and its other directives.
#include "tools/dev/unite/names.hpp"

#include <algorithm>

#include "tools/dev/unite/code.hpp"

namespace whitewater::source {

namespace {

// Returns true if a word before "f(" makes that a declaration.
bool names_a_type(std::string_view word) {
    return is_identifier(word) && word != "return" && word != "else" && word != "throw" &&
           word != "do" && word != "case" && word != "requires";
}

void add_call(const std::string& name, Arity arity, Calls& calls) {
    Arity& all = calls.emplace(name, arity).first->second;
    all = {std::min(all.least, arity.least), std::max(all.most, arity.most)};
}

// Adds the calls to `sure_calls`, too, unless they may be declarations.
void read_uses(const Tokens& tokens, Names& names, Calls& sure_calls) {
    std::set<std::string_view> aliases;  // of namespaces
    for (std::size_t at = 2; at + 2 < tokens.size(); ++at) {
        const std::string_view before = tokens[at - 1];
        if (!is_identifier(tokens[at]) || before == "." || before == "->") continue;
        std::string name(tokens[at]);
        if (before == "using" || before == "struct" || before == "class") names.types.insert(name);
        if (before == "namespace" && tokens[at + 1] == "=") aliases.insert(tokens[at]);
        if (before != "::")
            names.mentioned.insert(name);
        else if (names_a_type(tokens[at - 2]) && !aliases.contains(tokens[at - 2]))
            name.insert(0, std::string(tokens[at - 2]) + "::");
        const std::size_t next =
            tokens[at + 1] == "<" ? after_brackets(tokens, at + 1, ">") : at + 1;
        const bool is_called = next + 1 < tokens.size() && tokens[next] == "(";
        if (!is_called || tokens[next + 1] == "{") names.passed.emplace(tokens[at]);
        if (!is_called) continue;
        add_call(name, arity_at(tokens, next), names.calls);
        if (!names_a_type(before)) add_call(name, arity_at(tokens, next), sure_calls);
    }
}

// `line` is a directive without its "#".
void read_directive(std::string_view line, Names& names) {
    // The signs around the words let read_uses() look at the first and the last ones.
    const std::string code = code_of(line) + "; ;";
    Tokens tokens = tokens_of(code);
    if (const std::size_t quote = line.find('"'); tokens[0] == "include") {
        if (quote != std::string_view::npos)
            names.includes.emplace_back(
                line.substr(quote + 1, line.find('"', quote + 1) - quote - 1));
    } else if (tokens[0] == "define") {
        names.declared.all.push_back({Declaration::Kind::other, std::string(tokens[1]), ""});
        tokens[1] = ";";
        read_uses(tokens, names, names.macro_calls);
    }
    names.has_directive |= tokens[0] == "define" || tokens[0] == "undef" || tokens[0] == "pragma";
}

}  // namespace

Names names_in(std::string_view text) {
    Names names;
    names.calls["operator"] = {};
    const std::string code = "; ;" + code_of(text) + "; ;";
    const Tokens tokens = tokens_of(code);
    read_declarations(tokens, names.declared);
    read_uses(tokens, names, names.sure_calls);
    for (std::size_t at = 0, end = 0; at < text.size(); at = end + 1) {
        end = std::min(text.find('\n', at), text.size());
        if (text[at] != '#') continue;
        while (end < text.size() && text[end - 1] == '\\')
            end = std::min(text.find('\n', end + 1), text.size());
        read_directive(text.substr(at + 1, end - at - 1), names);
    }
    return names;
}

}  // namespace whitewater::source
