// Decides whether a name could change its meaning because two sources are compiled as one.
//
// In a unit, a source also sees the headers of its neighbors, and the private names of those before
// it. A call may then silently find another overload, and a type may hide the one that was meant.
// We don't know the types of arguments, so we report every name for which that is possible. We
// don't read system headers, because they may include each other in any build.
#pragma once

#include <map>
#include <string>

#include "tools/dev/unite/names.hpp"

namespace whitewater::source {

struct Call {
    Arity arguments;
    std::string header;  // empty for a call in the source or in a macro
};

// A source with everything that it sees if it is compiled alone.
struct Compilation {
    const Names* source = nullptr;
    std::map<std::string, const Names*> headers;              // by path, also the indirect ones
    std::multimap<std::string, const Declaration*> declared;  // by name, in the source or a header
    std::multimap<std::string, Call> calls;                   // by name
};

// Returns a name that could mean something else if `later` follows `earlier` in a unit that begins
// with the headers of both. Returns an empty string if there is none.
std::string captured_name(const Compilation& earlier, const Compilation& later);

}  // namespace whitewater::source
