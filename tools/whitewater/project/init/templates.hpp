// A plan of new files, and the templates in guests/ from which they are made.
#pragma once

#include <filesystem>
#include <string>

#include "sim/base/result.hpp"
#include "tools/whitewater/project/init/languages.hpp"

namespace whitewater::tools::init {

struct NewProject {
    TextPairs files;    // relative paths and contents; the last is whitewater.toml
    std::string about;  // a sentence that says which Raft `whitewater test` will run
    std::vector<std::string> next_steps;
    std::string guide;                    // a page of the manual
    TextPairs links{};                    // the path of each, and the folder that it leads to
    bool builds_at_once = false;          // because the build may have a question for the user
    std::vector<std::string> programs{};  // those of `files` that must be executable
};

// Returns a file of guests/, with the changes made in their order.
Result<std::string> changed_copy(const std::filesystem::path& source, const TextPairs& changes);

// Adds whitewater.toml. The template `kind` has its lines about the Raft.
Result<NewProject> with_settings(NewProject project, const std::string& kind, TextPairs values);

// Returns the value of `known-bugs` for a bundled adapter, such as "@etcd".
std::string known_bugs_of(const std::string& adapter);

// Returns true if the path can stand in double quotes for the shell, within single quotes for TOML.
bool fits_in_settings(const std::string& path);

}  // namespace whitewater::tools::init
