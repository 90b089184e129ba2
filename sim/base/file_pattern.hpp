// A pattern that selects some of a program's own files by their paths.
#pragma once

#include <array>
#include <cstddef>
#include <string>
#include <string_view>

namespace whitewater {

// Returns true if the pattern matches the whole path. `*` stands for any characters, also `/`, and
// no other character is special.
bool matches_pattern(std::string_view path, std::string_view pattern);

// The pattern of a fault. It has a fixed size, because faults can be compile-time constants.
class FilePattern {
  public:
    static constexpr std::size_t longest = 119;

    FilePattern() = default;
    // REQUIRES: `text` has at most `longest` bytes, and no zero.
    explicit FilePattern(std::string_view text) { text.copy(text_.data(), longest); }

    bool is_empty() const { return text_[0] == '\0'; }  // the fault then names no files
    const char* c_str() const { return text_.data(); }
    // Returns the pattern as a scenario writes it, in double quotes.
    std::string in_quotes() const;

    friend bool operator==(const FilePattern&, const FilePattern&) = default;

  private:
    std::array<char, longest + 1> text_{};
};

}  // namespace whitewater
