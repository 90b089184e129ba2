// Runs commands of the shell, such as builders and git.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

namespace whitewater::tools {

// Returns what the command prints in the folder, or nullopt if it fails.
std::optional<std::string> output_in(const std::filesystem::path& folder,
                                     const std::string& command);

// In a hook, these variables would lead git to the wrong folder.
inline constexpr const char* unset_git_variables = "unset GIT_DIR GIT_WORK_TREE GIT_INDEX_FILE";

// Does the same for git with these arguments, but drops its complaints and the last line break.
std::optional<std::string> git_output(const std::filesystem::path& folder,
                                      const std::string& arguments);

}  // namespace whitewater::tools
