// Decides whether a name could change its meaning because two sources are compiled as one.
//
// In a unit, a source also sees the headers of its neighbors, and the private names of those before
// it. A call may then silently find another overload, and a type may hide the one that was meant.
// We don't know the types of arguments, so we report every name for which that is possible. This
// concerns the names that a source spells out. What system headers declare, and what a template in
// a header finds through its arguments, depends on the includes in any build.
#pragma once

#include <map>
#include <string>

#include "tools/unite/declarations.hpp"

namespace whitewater::source {

// A source with everything that it sees if it is compiled alone.
struct Compilation {
    const Names* source = nullptr;
    std::map<std::string, const Names*> headers;              // by path, also the indirect ones
    std::multimap<std::string, const Declaration*> declared;  // by name, in the source or a header
};

// Returns a name that could mean something else if `later` follows `earlier` in a unit that begins
// with the headers of both. Returns an empty string if there is none.
std::string captured_name(const Compilation& earlier, const Compilation& later);

}  // namespace whitewater::source
