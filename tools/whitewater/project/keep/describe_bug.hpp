// Describes a failure as a known bug, for `keep --known`.
#pragma once

#include <map>
#include <string>

#include "scenarios/triage/project/kept_failure.hpp"
#include "scenarios/triage/project/project.hpp"
#include "tools/whitewater/project/keep/keep.hpp"

namespace whitewater::tools {

// The files of a failure that belong in a repository: small, and without any path of this machine.

using PortableFiles = std::map<std::string, std::string>;  // their texts, by name

// Returns the files to copy from the failure's folder `from` to the project's folder `to`. Their
// verdict.json names the project's Raft by relative paths.
Result<PortableFiles> portable_files(const std::string& from, const scenarios::Project& project,
                                     const std::string& to);

// Returns a scenario in whose comments each absolute path is cut down to the name of its file.
std::string without_paths_in_comments(std::string_view scenario);

// Returns the file that describes the bug. Only a shrunk run shows which features a bug needs, so
// an unshrunk failure is first shrunk with the project's Raft, and that scenario is returned, too.
// Warns if that fails, or takes too long. Returns no file for a failed step, which has no cause.
PortableFiles files_of_known_bug(const scenarios::KeptExample& example, const KeepRequest& request);

}  // namespace whitewater::tools
