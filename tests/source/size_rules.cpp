// Finds lines, functions, files, and folders that are too big, and files without an opening
// sentence.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sim/base/text.hpp"
#include "tests/source/functions.hpp"
#include "tests/source/rules.hpp"

namespace whitewater::source {

namespace {

constexpr std::size_t max_columns = 100;
constexpr int max_function_lines = 70;
constexpr int max_file_lines = 600;
constexpr int max_sources = 30;

// Returns the comment that starts on the first line, without its marks. In Java, the first
// Javadoc that isn't indented counts, too.
std::string opening_comment(const SourceFile& file) {
    const std::string_view mark = is_cpp_or_java(file.path) ? "// " : "# ";
    std::string comment;
    for (const std::string_view line : lines_of(file.text)) {
        if (!line.starts_with(mark)) break;
        comment += std::string(line.substr(mark.size())) + ' ';
    }
    if (!comment.empty() || !file.path.ends_with(".java")) return comment;
    for (const std::string_view line : lines_of(file.text)) {
        if (comment.empty() && !line.starts_with("/**")) continue;
        comment += std::string(line) + ' ';
        if (line.ends_with("*/")) break;
    }
    return comment;
}

// Counts the lines from `first` to `last`, from 1, that are neither blank nor only a comment.
int lines_of_code(const std::vector<std::string_view>& lines, int first, int last) {
    const auto is_code = [](std::string_view line) {
        const std::size_t start = line.find_first_not_of(' ');
        if (start == std::string_view::npos) return false;
        line.remove_prefix(start);
        // In Javadoc, the stars are indented by an odd number, unlike the one of `*pointer = 1`.
        return !line.starts_with("//") && !line.starts_with("/**") &&
               !(line.starts_with('*') && start % 2 == 1);
    };
    return static_cast<int>(
        std::count_if(lines.begin() + first - 1, lines.begin() + last, is_code));
}

bool is_limited(std::string_view folder) {
    for (const char* top : {"sim/", "raft/", "kv/", "scenarios/", "tools/"})
        if (folder.starts_with(top)) return true;
    return folder == "tests/";
}

}  // namespace

Findings long_lines(const SourceFile& file) {
    Findings findings;
    int number = 0;
    for (const std::string_view line : lines_of(file.text)) {
        ++number;
        const std::size_t columns = count_characters(line);
        if (columns > max_columns)
            findings.push_back(
                {file.path, number, fmt::format("{} columns; at most {}", columns, max_columns)});
    }
    return findings;
}

Findings long_functions(const SourceFile& file) {
    Findings findings;
    if (!is_cpp(file.path)) return findings;
    const std::vector<std::string_view> all = lines_of(file.text);
    for (const Function& function : functions_of(code_of(file.text))) {
        const int lines = lines_of_code(all, function.first_line, function.last_line);
        if (lines > max_function_lines)
            findings.push_back({file.path, function.first_line,
                                fmt::format("a function has {} lines of code; at most {}", lines,
                                            max_function_lines)});
    }
    return findings;
}

Findings long_files(const SourceFile& file) {
    const std::vector<std::string_view> all = lines_of(file.text);
    const auto last = static_cast<int>(all.size());
    const int lines = lines_of_code(all, 1, last);
    if (!is_cpp_or_java(file.path) || lines <= max_file_lines) return {};
    return {{file.path, last,
             fmt::format("a file has {} lines of code; at most {}", lines, max_file_lines)}};
}

Findings full_folders(const std::vector<SourceFile>& files) {
    std::map<std::string, int> sources;  // by folder
    for (const SourceFile& file : files)
        if (is_cpp_or_java(file.path)) ++sources[file.path.substr(0, file.path.rfind('/') + 1)];
    Findings findings;
    for (const auto& [folder, count] : sources)
        if (count > max_sources && is_limited(folder))
            findings.push_back(
                {folder, 1,
                 fmt::format("a folder has {} sources; at most {}", count, max_sources)});
    return findings;
}

Findings missing_opening_sentence(const SourceFile& file) {
    const std::string comment = opening_comment(file);
    for (const char* end : {". ", "? ", "! "})
        if (comment.find(end) != std::string::npos) return {};
    return {{file.path, 1, "start the file with a sentence that says what it is"}};
}

}  // namespace whitewater::source
