// The only file of the tests that contains the project's path. So only this file is compiled again
// if the project moves.
#include "tests/support/project_file.hpp"

#include <fstream>
#include <iterator>

#include "sim/base/check.hpp"

namespace whitewater::testing {

std::string project_file(std::string_view path) {
    return std::string(WHITEWATER_SOURCE_DIR).append("/").append(path);
}

std::string read_file(const std::string& path) {
    std::ifstream file(path, std::ios::binary);
    CHECK(file.good(), "cannot read {}", path);
    return {std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>()};
}

std::string read_project_file(std::string_view path) {
    return read_file(project_file(path));
}

}  // namespace whitewater::testing
