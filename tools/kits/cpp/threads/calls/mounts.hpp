// Says in which volume a path lies. By default, all files are the real ones.
#pragma once

#include <whitewater.h>

#include <threads/files/volume.hpp>

namespace ww::threads {

// From now on, no change reaches a real file, but the server's memory keeps it.
void keep_files_in_memory();

// Puts the simulated disk at ww::disk_folder, and makes that the working folder. The real files
// become read-only, unless their changes are kept in memory. REQUIRES: `start` has a folder.
void mount_disk(const ww_start& start);

bool is_on_mounted_disk(const std::string& path);

Volume& volume_of(const std::string& path);

// Returns the folder in which relative paths begin. chdir() is refused.
const std::string& working_folder();

}  // namespace ww::threads
