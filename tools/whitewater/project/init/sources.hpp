// The files from which `init` tells what kind of project it is in.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace whitewater::tools::init {

// Returns the files and folders in the first levels below ".", without vendored or built ones.
std::vector<std::filesystem::path> paths_in_project();

// Returns about the first MiB of a regular file, or an empty string if it can't be read.
std::string source_text(const std::filesystem::path& file);

}  // namespace whitewater::tools::init
