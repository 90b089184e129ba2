// Divides sources into units that can be compiled as one without changing their meaning.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "tools/dev/unite/capture.hpp"

namespace whitewater::source {

struct Unit {
    std::vector<std::string> sources;
    std::vector<std::string> headers;  // those of the project that the sources include
    std::vector<std::string> reasons;  // why its sources aren't in an earlier unit
};

class Uniter {
  public:
    // `read` returns the text of a source or a header, or an empty string if there is none.
    explicit Uniter(std::function<std::string(const std::string& path)> read)
        : read_(std::move(read)) {}

    // Puts each source into the first unit in which no name is captured.
    std::vector<Unit> unite(std::vector<std::string> sources);

  private:
    const Names& names_of(const std::string& path);
    const Compilation& compilation_of(const std::string& source);
    void add_includes(const Names& file, Compilation& compilation);
    // Inserts the source as late as possible. Returns why it fits nowhere, or an empty string.
    std::string insert(const std::string& source, Unit& unit);

    std::function<std::string(const std::string&)> read_;
    std::map<std::string, Names> names_;
    std::map<std::string, Compilation> compilations_;
};

// Returns the text of a source that includes the whole unit.
std::string text_of(const Unit& unit);

}  // namespace whitewater::source
