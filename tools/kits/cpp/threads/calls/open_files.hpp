// The descriptors of files and folders.
#pragma once

#include <threads/calls/file_tree.hpp>

namespace ww::threads {

// Opens what lies at a path, and returns its number or an error. REQUIRES: the entry exists.
long open_entry(const std::string& path, const PathEntry& entry, int flags);

// Writes the path of an open folder. Returns an error for another number, or 0.
long find_open_folder(int number, std::string& path);

}  // namespace ww::threads
