// Finds the names that a file declares outside of classes and functions.
#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace whitewater::source {

// Bounds on a number of arguments. They are apart if a "," may be inside angle brackets.
struct Arity {
    int least = 0;
    int most = std::numeric_limits<int>::max();
};

struct Declaration {
    enum class Kind : std::uint8_t {
        function,  // all operators have the name "operator"
        type,      // a class or an enum
        alias,
        import,  // "using raft::Term;", or "using namespace raft;" with an empty name
        macro,
        other  // a variable, a concept, or a namespace
    };
    Kind kind{};
    std::string name;
    std::string scope;     // "whitewater::kv::"; an unnamed namespace adds nothing
    std::string origin{};  // of an import: "raft::"
    // The words in a function's parameters that have no default, or in what an alias stands for.
    std::vector<std::string> required{};
    Arity arguments{};        // of a function
    bool is_private = false;  // a source needs no header to declare it
    bool is_in_header = false;
};

// The names that a file declares, and those that it uses.
struct Names {
    std::vector<std::string> includes;  // those in quotes
    std::vector<Declaration> declarations;
    std::set<std::string> scopes;        // the namespaces that it opens
    std::set<std::string> mentioned;     // the words that follow neither ".", "->", nor "::"
    std::set<std::string> types;         // those that it defines anywhere, also in functions
    std::set<std::string> passed;        // the words that no "(" follows; no members
    std::map<std::string, Arity> calls;  // "f" for "f(", and "raft::f" for "raft::f("; no members
};

Names names_in(std::string_view text);

}  // namespace whitewater::source
