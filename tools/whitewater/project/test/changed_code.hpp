// Finds the lines of code that a change has touched, and the functions that hold them.
#pragma once

#include <cstdint>
#include <filesystem>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/campaign/versions/base_files.hpp"
#include "scenarios/rafts/build/coverage.hpp"

namespace whitewater::tools {

struct ChangedFile {
    std::string path;               // from the top of the repository
    std::string language;           // "go", "rust", or "c", which includes C++
    std::vector<std::string> code;  // as code_lines_of() returns it
    // The numbers of the lines that are new, and of those that follow removed ones.
    std::set<std::uint64_t> new_lines{};
    std::set<std::uint64_t> lines_after_gaps{};
    // For each removal, a line of the same block. If that never ran, neither did the change.
    std::set<std::uint64_t> lines_beside_gaps{};
};

// Returns the sources that differ in more than comments and white space. Throws std::system_error
// if it can't compare them. It writes two files into the folder `scratch`.
std::vector<ChangedFile> changed_files(const campaign::BaseFiles& base,
                                       const campaign::BaseFiles& change,
                                       const std::filesystem::path& scratch);

// Returns those of a builder's functions that the change has touched, with ChangedFile::path, and
// with only those missed lines that belong to the change.
std::vector<rafts::CoveredFunction> changed_functions(
    const std::vector<ChangedFile>& files, const std::vector<rafts::CoveredFunction>& functions);

// Returns the lines of a source in Go, Rust, C, or C++, without its comments. A bracket in a
// literal becomes '?', so that the remaining ones are balanced.
std::vector<std::string> code_lines_of(std::string_view text);

}  // namespace whitewater::tools
