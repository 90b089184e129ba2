// Finds the names that a file declares, and those that it uses.
#pragma once

#include <map>

#include "tools/dev/unite/declarations.hpp"

namespace whitewater::source {

using Calls = std::map<std::string, Arity>;  // "f" for "f(", and "raft::f" for "raft::f("

// No set has the names of members after "." or "->".
struct Names {
    std::vector<std::string> includes;  // those in quotes
    Declared declared;
    std::set<std::string> mentioned;  // the words without a namespace before them
    std::set<std::string> types;      // those that it defines anywhere, also in functions
    std::set<std::string> passed;     // the words that no "(" follows, or an argument in braces
    Calls calls;                      // including what may be a declaration
    Calls sure_calls;                 // without those that follow the name of a type
    Calls macro_calls;                // those in the definitions of macros
    bool has_directive = false;       // such as #define, which also acts on the files after it
};

Names names_in(std::string_view text);

}  // namespace whitewater::source
