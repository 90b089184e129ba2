// Copies the files of a base into the user's cache. It changes neither a checkout nor git's state.
// All functions throw std::system_error if the cache can't be written.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "sim/base/result.hpp"

namespace whitewater::tools {

// The sources of a base, which no build may change.
struct BaseFiles {
    std::filesystem::path top;
    std::filesystem::path below{};  // from there to what corresponds to the change's folder
    std::string commit{};           // empty: these are the user's own files

    std::filesystem::path folder() const { return top / below; }
};

// Returns the commit that the revision names in the folder's repository. As for `git checkout`,
// "main..." is the last commit that main and HEAD share.
std::optional<std::string> commit_named(const std::string& revision,
                                        const std::filesystem::path& folder);

// Returns the files of a commit of the folder's repository, with those of its submodules.
Result<BaseFiles> files_of_commit(const std::string& commit, const std::filesystem::path& folder);

struct BuiltCopy {
    std::filesystem::path folder;
    bool is_fresh = false;  // the build has run just now
};

// Returns the folder of the base in a copy, after `build` has run there once. If there is a
// `donor`, the copy first gets the text files of that folder that it lacks, and whose paths have
// the word "whitewater" or "adapter".
Result<BuiltCopy> built_copy(const BaseFiles& base, const std::string& build,
                             const std::filesystem::path& donor);

}  // namespace whitewater::tools
