// Splits code into tokens, and these into the statements of its namespaces.
#include "tools/unite/declarations.hpp"

#include <algorithm>

#include "tools/unite/code.hpp"

namespace whitewater::source {

namespace {

using Kind = Declaration::Kind;
using Tokens = std::vector<std::string_view>;

bool is_identifier(std::string_view token) {
    return !token.empty() && is_word_char(token[0]);
}

// Returns the words and the signs of `code`. Only "::" and "->" are signs of two characters.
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

// Returns the index after the bracket that closes the one at `at`.
std::size_t after_brackets(const Tokens& tokens, std::size_t at, std::string_view close) {
    const std::string_view open = tokens[at];
    for (int depth = 0; at < tokens.size(); ++at) {
        if (tokens[at] == open) ++depth;
        if (tokens[at] == close && --depth == 0) return at + 1;
    }
    return at;
}

// Returns a statement without its attributes and without what is in angle brackets before the
// declared name.
Tokens plain_form(const Tokens& statement) {
    Tokens plain;
    bool is_before_name = true;
    for (std::size_t at = 0; at < statement.size();) {
        const std::string_view token = statement[at];
        if (token == "(" || token == "=" || token == "operator") is_before_name = false;
        if (token == "[")
            at = after_brackets(statement, at, "]");
        else if (token == "<" && is_before_name)
            at = after_brackets(statement, at, ">");
        else if (++at; token != "template")
            plain.push_back(token);
    }
    return plain;
}

// Returns the words of the parameters in the list at `open`, up to the first with a default.
std::vector<std::string> required_words(const Tokens& tokens, std::size_t open) {
    std::vector<std::string> words;
    std::size_t complete = 0;
    for (std::size_t at = open, end = after_brackets(tokens, open, ")"); at < end; ++at) {
        if (tokens[at] == "=") break;
        if (is_identifier(tokens[at])) words.emplace_back(tokens[at]);
        if (tokens[at] == "," || at + 1 == end) complete = words.size();
    }
    words.resize(complete);
    return words;
}

// Counts the arguments or parameters in the list at `open`.
Arity arity_at(const Tokens& tokens, std::size_t open) {
    const std::size_t close = after_brackets(tokens, open, ")") - 1;
    if (close == open + 1) return {0, 0};
    Arity arity{1, 1};
    bool is_certain = true;
    for (std::size_t at = open + 1; at < close; ++at) {
        const std::string_view token = tokens[at];
        if (token == "(") at = after_brackets(tokens, at, ")") - 1;
        if (token == "{") at = after_brackets(tokens, at, "}") - 1;
        if (token == "." && tokens[at + 1] == ".") return {};  // a pack
        if (token == "<" || token == "[" || token == "=") is_certain = false;
        if (token == ",") ++arity.most;
    }
    arity.least = is_certain ? arity.most : 0;
    return arity;
}

// Fills in what a statement in plain form declares. Returns false if it declares no new name, as
// the definition of a member doesn't.
bool read_declaration(const Tokens& tokens, Declaration& found) {
    const auto index_of = [&](std::initializer_list<std::string_view> any) {
        const auto at = std::find_first_of(tokens.begin(), tokens.end(), any.begin(), any.end());
        return static_cast<std::size_t>(at - tokens.begin());
    };
    if (tokens.size() < 2 || (tokens[0] == "extern" && index_of({"("}) == tokens.size()))
        return false;
    const std::size_t end = index_of({"(", "=", ":", "final", "operator"});
    const std::string_view follower = end < tokens.size() ? tokens[end] : "";
    if (tokens[0] == "using" && follower != "=") {
        found.kind = Kind::import;
        if (tokens[1] != "namespace" && tokens[1] != "enum") found.name = tokens.back();
        found.origin = tokens[tokens.size() - (found.name.empty() ? 1 : 3)];
        found.origin += "::";
        return true;
    }
    const std::size_t name = follower == "operator" ? end : end - 1;
    if (name == 0 || name >= tokens.size() || !is_identifier(tokens[name]) ||
        tokens[name - 1] == "::" || tokens[name - 1] == "~")
        return false;
    found.name = tokens[name];
    if (const std::size_t open = index_of({"("});
        open < tokens.size() && (follower == "(" || follower == "operator")) {
        found.kind = Kind::function;
        found.required = required_words(tokens, open);
        if (follower == "(") found.arguments = arity_at(tokens, open);
    } else if (tokens[0] == "using") {
        found.kind = Kind::alias;
        found.required.assign(tokens.begin() + static_cast<std::ptrdiff_t>(end), tokens.end());
        std::erase(found.required, found.name);  // "using Kind = sim::Kind;"
    } else {
        found.kind = index_of({"struct", "class", "enum"}) == 0 ? Kind::type : Kind::other;
    }
    found.is_private |= index_of({"static", "inline", "constexpr"}) < name;
    return true;
}

class NamespaceReader {
  public:
    explicit NamespaceReader(Names& names) : names_(names) {}

    void read(const Tokens& tokens) {
        for (std::size_t at = 0; at < tokens.size(); ++at) {
            const std::string_view token = tokens[at];
            if (token == "{" && !statement_.empty() && statement_[0] == "namespace") {
                open_namespace();
            } else if (token == "{") {
                const std::size_t close = after_brackets(tokens, at, "}") - 1;
                if (count("enum") > count("class")) add_listed(tokens, at, close);
                at = close;
                if (count("(") == count(")")) end_statement();
            } else if (token == "}" && open_.size() > 1) {
                open_.pop_back();
            } else if (token == ";") {
                end_statement();
            } else {
                statement_.push_back(token);
            }
        }
    }

  private:
    std::ptrdiff_t count(std::string_view token) const {
        return std::count(statement_.begin(), statement_.end(), token);
    }

    void open_namespace() {
        Declaration inner = open_.back();
        for (const std::string_view word : statement_) {
            if (word == "namespace" || word == "::") continue;
            names_.declarations.push_back({Kind::other, std::string(word), inner.scope});
            inner.scope.append(word).append("::");
        }
        inner.is_private |= statement_.size() == 1;
        names_.scopes.insert(inner.scope);
        open_.push_back(inner);
        statement_.clear();
    }

    // Adds the names after "{" and ",": enumerators, or the b of "int a = 1, b = 2".
    void add_listed(const Tokens& tokens, std::size_t at, std::size_t end) {
        for (; at + 1 < end; ++at) {
            if (tokens[at] == "(") at = after_brackets(tokens, at, ")") - 1;
            if (tokens[at] != "{" && tokens[at] != ",") continue;
            Declaration listed = open_.back();
            listed.kind = Kind::other;
            listed.name = tokens[at + 1];
            names_.declarations.push_back(listed);
        }
    }

    void end_statement() {
        Declaration found = open_.back();
        if (const Tokens plain = plain_form(statement_); read_declaration(plain, found)) {
            if (found.kind == Kind::other) add_listed(plain, 0, plain.size());
            found.is_private |= statement_[0] == "template";
            names_.declarations.push_back(found);
        }
        statement_.clear();
    }

    Names& names_;
    std::vector<Declaration> open_{1};  // for each open namespace, what its declarations share
    Tokens statement_;
};

void read_uses(const Tokens& tokens, Names& names) {
    names.calls["operator"] = {};
    std::set<std::string_view> no_scopes = {"return"};  // and aliases of namespaces
    for (std::size_t at = 2; at + 1 < tokens.size(); ++at) {
        const std::string_view before = tokens[at - 1];
        if (!is_identifier(tokens[at]) || before == "." || before == "->") continue;
        std::string name(tokens[at]);
        if (before == "using" || before == "struct" || before == "class") names.types.insert(name);
        if (before == "namespace" && tokens[at + 1] == "=") no_scopes.insert(tokens[at]);
        if (before == "::" && is_identifier(tokens[at - 2]) && !no_scopes.contains(tokens[at - 2]))
            name.insert(0, std::string(tokens[at - 2]) + "::");
        else if (before != "::")
            names.mentioned.insert(name);
        const std::size_t next =
            tokens[at + 1] == "<" ? after_brackets(tokens, at + 1, ">") : at + 1;
        if (next >= tokens.size() || tokens[next] != "(") {
            names.passed.emplace(tokens[at]);
            continue;
        }
        const Arity arity = arity_at(tokens, next);
        Arity& all = names.calls.emplace(name, arity).first->second;
        all = {std::min(all.least, arity.least), std::max(all.most, arity.most)};
    }
}

void read_directives(std::string_view text, Names& names) {
    constexpr std::string_view include = "#include \"";
    for (std::size_t at = 0; (at = text.find("\n#", at)) != std::string_view::npos;) {
        ++at;
        const std::string_view line = text.substr(at, text.find('\n', at) - at);
        if (line.starts_with(include)) {
            const std::string_view rest = line.substr(include.size());
            names.includes.emplace_back(rest.substr(0, rest.find('"')));
        } else if (line.starts_with("#define ")) {
            names.declarations.push_back({Kind::macro, std::string(tokens_of(line).at(2)), ""});
        }
    }
}

}  // namespace

Names names_in(std::string_view text) {
    Names names;
    const std::string code = code_of(text);
    const Tokens tokens = tokens_of(code);
    NamespaceReader(names).read(tokens);
    read_uses(tokens, names);
    read_directives('\n' + std::string(text), names);
    return names;
}

}  // namespace whitewater::source
