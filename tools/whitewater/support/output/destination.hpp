// Finds out where a file name leads.
#pragma once

#include <filesystem>

namespace whitewater::tools {

// Follows links and returns the final path. The file need not exist.
std::filesystem::path end_of_links(std::filesystem::path path);

// Returns the number of the open file that a name such as /dev/stdout or /dev/fd/3 stands for, or
// -1 for other names.
int descriptor_named(std::filesystem::path path);

}  // namespace whitewater::tools
