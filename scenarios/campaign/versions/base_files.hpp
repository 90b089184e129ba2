// Copies the base, the version that a change is compared with, into the user's cache. It changes
// neither a checkout nor git's state. All functions throw std::system_error if the cache can't be
// written.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/host/notifier.hpp"
#include "scenarios/host/text_lines.hpp"
#include "sim/base/result.hpp"

namespace whitewater::campaign {

// The sources of one version of a project. No build may modify them.
struct BaseFiles {
    std::filesystem::path top;
    std::filesystem::path below{};  // the project's folder, relative to `top`
    std::string commit{};           // empty if --base names a folder

    std::filesystem::path folder() const { return top / below; }
};

// Returns the folder's path relative to the top of its repository; outside of one, an empty path.
std::filesystem::path path_below_top(const std::filesystem::path& folder);

// Returns the commit that the revision names in the folder's repository. As for `git checkout`,
// "main..." is the last commit that main and HEAD share, and "A...B" that of A and B.
std::optional<std::string> commit_named(const std::string& revision,
                                        const std::filesystem::path& folder);

// Returns the files of a commit of the folder's repository, with those of its submodules.
Result<BaseFiles> files_of_commit(const std::string& commit, const std::filesystem::path& folder,
                                  host::Notifier& notifier);

// Returns the tags in the history of a revision that look like a version, such as "v3.6.0", with
// the newest first.
std::vector<std::string> releases_in(const std::string& revision,
                                     const std::filesystem::path& folder);

}  // namespace whitewater::campaign
