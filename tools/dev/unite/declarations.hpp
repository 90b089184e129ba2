// Finds the names that a file declares outside of classes and functions.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "tools/dev/unite/tokens.hpp"

namespace whitewater::source {

struct Declaration {
    enum class Kind : std::uint8_t {
        function,  // all operators have the name "operator"
        type,      // a class or an enum
        alias,
        import,  // "using raft::Term;", or "using namespace raft;" with an empty name
        other    // a variable, a concept, a namespace, or a macro
    };
    Kind kind{};
    std::string name;
    std::string scope;     // "whitewater::kv::"; an unnamed namespace adds nothing
    std::string origin{};  // of an import: "raft::"
    // The words in a function's parameters that have no default, or in what an alias stands for.
    std::vector<std::string> required{};
    Arity arguments{};        // of a function
    bool converts = false;    // values of other types may convert to this type
    bool is_private = false;  // a source needs no header to declare it
    bool is_unnamed = false;  // it is in an unnamed namespace
    bool is_in_header = false;
};

struct Declared {
    std::vector<Declaration> all;
    std::set<std::string> scopes;  // the namespaces that the file's code is in
};

void read_declarations(const Tokens& tokens, Declared& declared);

}  // namespace whitewater::source
