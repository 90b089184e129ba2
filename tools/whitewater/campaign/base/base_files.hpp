// Copies the base, the version that a change is compared with, into the user's cache. It changes
// neither a checkout nor git's state. All functions throw std::system_error if the cache can't be
// written.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "sim/base/result.hpp"

namespace whitewater::tools {

// The sources of the version that a change is compared with. No build may modify them.
struct BaseFiles {
    std::filesystem::path top;
    std::filesystem::path below{};  // the project's folder, relative to `top`
    std::string commit{};           // empty if --base names a folder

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

// Copies `base`, the version to compare with, into the cache, and runs `build` there once. Returns
// the project's folder in the copy. If that version has no adapter yet, `donor` may name the
// changed version's folder. The copy then also gets the text files from there that it lacks, if
// their paths contain "whitewater" or "adapter".
Result<BuiltCopy> built_copy(const BaseFiles& base, const std::string& build,
                             const std::filesystem::path& adapter_source);

}  // namespace whitewater::tools
