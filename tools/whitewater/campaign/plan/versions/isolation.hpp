// Keeps an older version from running the code of the change. Each new bug would look pre-existing.
#pragma once

#include <filesystem>
#include <string>

#include "tools/whitewater/adapters/guest/guest.hpp"

namespace whitewater::tools {

// Keeps git from finding the user's repository if it runs in the cache, which may lie inside that
// repository. A build that asks git for the root would compile the change's files.
void hide_repository_from_cache();

// Tells the programs that start from now on where the changed sources are. Only an interpreter
// knows what it has loaded, so the kit for Python checks that an older version has none of them.
void announce_change(const std::filesystem::path& folder);

// Returns a shared library in `folder` that both versions would load, or else an empty string. That
// happens if LD_LIBRARY_PATH leads the base to the change's libraft.so.
std::string shared_library_in(const std::filesystem::path& folder, const Guest& change,
                              const Guest& base);

// Returns a shared library that both versions would load, and that has changed since this command
// began, or else an empty string. That happens if both builds install to one place.
std::string rebuilt_file_of_both(const Guest& change, const Guest& base);

}  // namespace whitewater::tools
