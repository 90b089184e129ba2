// The files that `init` adds to the working directory.
#pragma once

#include <string>

#include "sim/base/result.hpp"
#include "tools/whitewater/project/init/languages.hpp"

namespace whitewater::tools::init {

struct NewProject {
    TextPairs files;    // relative paths and contents; the last is whitewater.toml
    std::string about;  // what `test` will test
    Words next_steps;
    std::string guide;  // a page of the manual
    TextPairs links{};  // the path of each, and the folder that it leads to
};

// Returns the files for a checkout of a library that we ship, or else those with a skeleton. With a
// `language`, it is always the skeleton. Writes nothing.
Result<NewProject> plan_project(const std::string& language);

}  // namespace whitewater::tools::init
