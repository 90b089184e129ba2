// Matches and prints patterns of files.
#include "sim/base/file_change.hpp"

#include "sim/base/text.hpp"

namespace whitewater {

// Each piece between two stars matches as early as it can, which leaves most room for the others.
bool matches_pattern(std::string_view path, std::string_view pattern) {
    std::size_t star = pattern.find('*');
    if (star == std::string_view::npos) return path == pattern;
    if (!path.starts_with(pattern.substr(0, star))) return false;
    path.remove_prefix(star);
    while (true) {
        pattern.remove_prefix(star + 1);
        star = pattern.find('*');
        if (star == std::string_view::npos) return path.ends_with(pattern);
        const std::size_t found = path.find(pattern.substr(0, star));
        if (found == std::string_view::npos) return false;
        path.remove_prefix(found + star);
    }
}

std::string FilePattern::in_quotes() const {
    std::string escaped;
    for (const char character : std::string_view(c_str())) {
        if (character == '"' || character == '\\') escaped += '\\';
        escaped += character;
    }
    return '"' + printable(escaped) + '"';
}

}  // namespace whitewater
