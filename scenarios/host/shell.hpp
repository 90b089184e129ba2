// Runs commands of the shell, such as builders and git.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/host/text_lines.hpp"

namespace whitewater::host {

// Returns what the command prints in the folder, or nullopt if it fails.
std::optional<std::string> command_output_in(const std::filesystem::path& folder,
                                             const std::string& command);

// A shell command to run before git. Within a git hook, these variables would point git at the
// hook's repository, and not at the folder that we ask about.
inline constexpr const char* unset_git_variables = "unset GIT_DIR GIT_WORK_TREE GIT_INDEX_FILE";

// Returns what git prints for these arguments, without the last line break, or nullopt if it fails.
// Git's standard error is dropped.
std::optional<std::string> git_output(const std::filesystem::path& folder,
                                      const std::string& arguments);

// Returns the items that git lists for these arguments, which include -z; none if it fails.
std::vector<std::string> git_list(const std::filesystem::path& folder,
                                  const std::string& arguments);

}  // namespace whitewater::host
