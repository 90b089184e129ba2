// A Raft in a shared object, which runs in our own process.
#pragma once

#include <string>

#include "raft/guest/whitewater.h"
#include "sim/base/result.hpp"

namespace whitewater::adapters {

// Tells an adapter that is a shared object from one that is a program.
inline bool is_shared_object(const std::string& file) {
    return file.ends_with(".so");
}

// Returns the adapter that the file exports. The object stays loaded until the program ends.
Result<const ww_raft*> load_shared_object(const std::string& file);
// Does the same, but gives the object its own copy of each library and each `inline` variable. So
// it shares nothing with another version of itself in this process.
Result<const ww_raft*> load_shared_object_apart(const std::string& file);

}  // namespace whitewater::adapters
