// Real files for a guest's own storage code.
#pragma once

#include <filesystem>
#include <memory>

#include "raft/guest/own_files/folder.hpp"
#include "sim/disk/file_system/file_tree.hpp"

namespace whitewater::scenarios {

// Writes the files into an empty folder, with their holes and hard links. Throws
// std::filesystem::filesystem_error.
void write_files(const sim::FileTree& files, const std::filesystem::path& folder);

// Creates a real folder with these files, as a raft::guest::FolderMaker. Each start of a server
// gets a new folder, so no lock, mapping, or descriptor of an earlier start affects it.
std::shared_ptr<raft::guest::Folder> make_real_folder(const sim::FileTree& files);

}  // namespace whitewater::scenarios
