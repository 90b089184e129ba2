// Keeps an older version from running the code of the change. Each new bug would look pre-existing.
#pragma once

#include <filesystem>
#include <string>

#include "tools/whitewater/adapters/guest.hpp"
#include "tools/whitewater/campaign/versions/project_copy.hpp"

namespace whitewater::tools {

// Keeps git from finding the user's repository if it runs in the cache, which may lie inside that
// repository. A build that asks git for the root would compile the change's files.
void hide_repository_from_cache();

// Tells the programs that start from now on where the change and its copies are. Only an
// interpreter knows what it has loaded, so the kit for Python checks that an older version has none
// of them.
void announce_change(const std::filesystem::path& folder);

// Returns shell code that points each variable that names a path of the change, as CI_PROJECT_DIR
// does, at that path in the copy, if the copy has it.
std::string variables_for_copy(const std::filesystem::path& folder, const ProjectCopy& copy);

// Returns a symbolic link among the files that leads into `folder`, or else an empty string.
std::string link_into(const std::filesystem::path& folder, const CopyPlan& files);

// Returns a shared library in `folder` that both versions would load, or else an empty string. That
// happens if LD_LIBRARY_PATH leads the base to the change's libraft.so.
std::string shared_library_in(const std::filesystem::path& folder, const Guest& change,
                              const Guest& base);

// Returns a shared library that both versions would load, and that has changed since this command
// began, or else an empty string. That happens if both builds install to one place.
std::string rebuilt_file_of_both(const Guest& change, const Guest& base);

}  // namespace whitewater::tools
