// Splits the namespaces of a file into statements, and reads the name in each.
#include "tools/dev/unite/declarations.hpp"

#include <algorithm>

namespace whitewater::source {

namespace {

using Kind = Declaration::Kind;

bool takes_parentheses(std::string_view word) {
    return word == "decltype" || word == "requires" || word == "alignas" || word == "__attribute__";
}

// Returns a statement without its attributes, and without the brackets before the declared name.
Tokens plain_form(const Tokens& statement) {
    Tokens plain;
    bool is_before_name = true;
    for (std::size_t at = 0; at < statement.size();) {
        const std::string_view token = statement[at];
        if (token == "[")
            at = after_brackets(statement, at, "]");
        else if (token == "(" && at > 0 && takes_parentheses(statement[at - 1]))
            at = after_brackets(statement, at, ")");
        else if (token == "<" && is_before_name)
            at = after_brackets(statement, at, ">");
        else if (++at; token != "template")
            plain.push_back(token);
        if (!plain.empty() && (plain.back() == "(" || plain.back() == "=" || token == "operator"))
            is_before_name = false;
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

// Counts the parameters in the list at `open`. Before a default, each "<" is a bracket.
Arity parameters_at(const Tokens& tokens, std::size_t open) {
    Tokens list;
    bool has_default = false;
    for (std::size_t at = open; at < tokens.size(); ++at) {
        has_default |= tokens[at] == "=";
        if (tokens[at] == "<" && !has_default)
            at = after_brackets(tokens, at, ">") - 1;
        else
            list.push_back(tokens[at]);
    }
    return arity_at(list, 0);
}

// Returns true if the body of the class `name` has a constructor that may convert another type.
bool has_conversion(const Tokens& body, std::string_view name) {
    for (std::size_t at = 1; at + 3 < body.size(); ++at) {
        if (body[at] == "using" && body[at + 1] == body[at + 3]) return true;  // inherits some
        if (body[at] != name || body[at + 1] != "(" || body[at - 1] == "explicit") continue;
        const Arity arity = arity_at(body, at + 1);
        const bool is_copy = body[at + (body[at + 2] == "const" ? 3 : 2)] == name;
        if (arity.least <= 1 && arity.most >= 1 && !is_copy) return true;
    }
    return false;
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
        if (follower == "(") found.arguments = parameters_at(tokens, open);
    } else if (tokens[0] == "using") {
        found.kind = Kind::alias;
        found.required.assign(tokens.begin() + static_cast<std::ptrdiff_t>(end), tokens.end());
        std::erase(found.required, found.name);  // "using Kind = sim::Kind;"
        found.converts = index_of({"variant", "optional", "function"}) < tokens.size();
    } else {
        found.kind = index_of({"struct", "class", "enum"}) == 0 ? Kind::type : Kind::other;
    }
    found.is_private |= index_of({"static", "inline", "constexpr"}) < name;
    return true;
}

class NamespaceReader {
  public:
    explicit NamespaceReader(Declared& declared) : declared_(declared) {}

    void read(const Tokens& tokens) {
        for (std::size_t at = 0; at < tokens.size(); ++at) {
            const std::string_view token = tokens[at];
            if (token == "{" && !statement_.empty() && statement_[0] == "namespace") {
                open_namespace();
            } else if (token == "{") {
                const std::size_t close = after_brackets(tokens, at, "}") - 1;
                if (count("enum") > count("class")) add_listed(tokens, at, close);
                if (count("(") == count(")")) end_statement({&tokens[at], &tokens[close]});
                at = close;
            } else if (token == "}" && open_.size() > 1) {
                open_.pop_back();
            } else if (token == ";") {
                end_statement({});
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
            declared_.all.push_back({Kind::other, std::string(word), inner.scope});
            inner.scope.append(word).append("::");
        }
        inner.is_unnamed |= statement_.size() == 1;
        inner.is_private = inner.is_unnamed;
        declared_.scopes.insert(inner.scope);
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
            declared_.all.push_back(listed);
        }
    }

    // Notes that the body of "int kv::f() {...}" is inside the namespace kv.
    void add_qualifiers(const Tokens& plain) {
        std::string qualifiers;
        auto at = std::find(plain.begin(), plain.end(), "(");
        for (; at - plain.begin() >= 3 && at[-2] == "::"; at -= 2)
            qualifiers.insert(0, std::string(at[-3]) + "::");
        declared_.scopes.insert(open_.back().scope + qualifiers);
    }

    void end_statement(const Tokens& body) {
        Declaration found = open_.back();
        const Tokens plain = plain_form(statement_);
        add_qualifiers(plain);
        if (read_declaration(plain, found)) {
            if (found.kind == Kind::type) found.converts = has_conversion(body, found.name);
            if (found.kind == Kind::other) add_listed(plain, 0, plain.size());
            found.is_private |= statement_[0] == "template";
            declared_.all.push_back(found);
        }
        statement_.clear();
    }

    Declared& declared_;
    std::vector<Declaration> open_{1};  // for each open namespace, what its declarations share
    Tokens statement_;
};

}  // namespace

void read_declarations(const Tokens& tokens, Declared& declared) {
    NamespaceReader(declared).read(tokens);
}

}  // namespace whitewater::source
