// Lists folders, without what file systems, archives, and editors leave in them.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/host/notifier.hpp"
#include "scenarios/host/text_lines.hpp"
#include "sim/base/result.hpp"

namespace whitewater::host {

// Returns a folder of share/whitewater: the one beside the program, or that of the configured
// prefix. The first also works if the installed files were moved, and in a build.
std::filesystem::path installed_folder(const char* name);

// Returns true if `path` is `folder`, or lies below it. It compares only the names.
inline bool is_within(const std::filesystem::path& path, const std::filesystem::path& folder) {
    return (path / "").native().starts_with((folder / "").native());
}

// Returns true for a path that ends in a name such as lost+found, __MACOSX, or ._a.scenario.
bool is_system_junk(const std::string& path);

// Returns the sorted paths of everything in a folder, or why it can't be read.
Result<std::vector<std::string>> entries_of(const std::string& folder);

// Returns the sorted paths of the files in `folder` and below that have this extension. Skips what
// is_system_junk() names, with a note if that is a folder or has the extension. Fails if any other
// folder can't be read, because files would be missing.
Result<std::vector<std::string>> files_below(const std::string& folder, std::string_view extension,
                                             Notifier& notifier);

// Returns the files in the folder and below it, each only once, and without what is_system_junk()
// names. They are sorted, with 9 before 10. Jepsen saves one history as history.edn, history.txt,
// and jepsen.log, so its folders give only the first of these that isn't empty.
Result<std::vector<std::string>> files_in_folder(const std::string& folder);

// Removes a folder in such a way that a killed process leaves all or nothing under its name. A
// folder that can't be removed stays.
void remove_at_once(const std::filesystem::path& folder);

}  // namespace whitewater::host
