// The files of a failure that belong in a repository: small, and without any path of this machine.
#pragma once

#include <map>
#include <string>

#include "scenarios/triage/project/project.hpp"

namespace whitewater::tools {

using PortableFiles = std::map<std::string, std::string>;  // their texts, by name

// Returns the files to copy from the failure's folder `from` to the project's folder `to`. Their
// verdict.json names the project's Raft by relative paths.
Result<PortableFiles> portable_files(const std::string& from, const scenarios::Project& project,
                                     const std::string& to);

// Returns a scenario in whose comments each absolute path is cut down to the name of its file.
std::string without_paths_in_comments(std::string_view scenario);

}  // namespace whitewater::tools
