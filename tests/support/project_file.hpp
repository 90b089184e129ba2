// Finds the files of the project that tests read: scenarios, recorded runs, READMEs.
#pragma once

#include <string>
#include <string_view>

namespace whitewater::testing {

// Returns the absolute path of a file or folder, given from the project's root.
std::string project_file(std::string_view path);

// Returns the content of any file. REQUIRES: it exists.
std::string read_file(const std::string& path);

// Returns the content of a file, given from the project's root. REQUIRES: the file exists.
std::string read_project_file(std::string_view path);

}  // namespace whitewater::testing
