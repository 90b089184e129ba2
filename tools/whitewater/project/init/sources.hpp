// The files from which `init` tells what kind of project it is in.
#pragma once

#include <filesystem>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace whitewater::tools::init {

// Returns the files and folders in the first levels below ".", without vendored or built ones.
std::vector<std::filesystem::path> paths_in_project();

// Returns about the first MiB of a regular file, or an empty string if it can't be read.
std::string source_text(const std::filesystem::path& file);

bool contains_any(std::string_view text, std::initializer_list<std::string_view> parts);

}  // namespace whitewater::tools::init
