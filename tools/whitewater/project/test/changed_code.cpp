// Compares sources with diff(1), and finds the end of a function by counting brackets.
#include "tools/whitewater/project/test/changed_code.hpp"

#include <algorithm>
#include <cstdio>

#include "scenarios/campaign/versions/project_copy.hpp"
#include "scenarios/host/shell.hpp"
#include "sim/base/text.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace fs = std::filesystem;

namespace {

std::string language_of_source(const fs::path& file) {
    const std::set<fs::path> endings_of_c{".c", ".cc", ".cpp", ".cxx", ".h", ".hh", ".hpp", ".hxx"};
    if (endings_of_c.contains(file.extension())) return "c";
    if (file.extension() == ".rs") return "rust";
    return file.extension() == ".go" && !file.string().ends_with("_test.go") ? "go" : "";
}

// Returns the length of the comment with which the text begins, or 0.
std::size_t length_of_comment(std::string_view text) {
    if (text.starts_with("//")) return std::min(text.find('\n'), text.size());
    if (text.starts_with("/*")) return std::min(text.find("*/", 2), text.size() - 2) + 2;
    return 0;
}

// Returns the length of the string or character with which the text begins, or 0.
std::size_t length_of_literal(std::string_view text) {
    const char quote = text.front();
    if (quote != '"' && quote != '`' && quote != '\'') return 0;
    // An apostrophe also begins a lifetime in Rust, and separates digits in C++.
    if (quote == '\'' && !text.starts_with("'\\") && text.find(quote, 1) != 2) return 0;
    for (std::size_t i = 1; i < text.size(); ++i) {
        if (text[i] == quote) return i + 1;
        if (text[i] == '\\' && quote != '`') ++i;
    }
    return 0;
}

int depth_change_by(char c) {
    if (c == '(' || c == '{') return 1;
    return c == ')' || c == '}' ? -1 : 0;
}

// Writes the lines that aren't blank, and returns their numbers.
std::vector<std::uint64_t> write_filled_lines(const std::vector<std::string>& code,
                                              const fs::path& file) {
    std::string text;
    std::vector<std::uint64_t> numbers;
    for (std::size_t i = 0; i < code.size(); ++i) {
        if (code[i].find_first_not_of(" \t\r") == std::string::npos) continue;
        text += code[i] + '\n';
        numbers.push_back(i + 1);
    }
    if (!write_output(file, text))
        throw std::system_error(std::make_error_code(std::errc::io_error));
    return numbers;
}

// Notes that the change has removed code between the lines `before` and `after`. To tell whether a
// run came by there, it chooses the neighbor that is in the same block.
void add_gap(std::uint64_t before, std::uint64_t after, ChangedFile& file) {
    const std::string& next = file.code[after - 1];
    const bool ends_block = next[next.find_first_not_of(" \t")] == '}';
    file.lines_after_gaps.insert(after);
    file.lines_beside_gaps.insert(ends_block ? before : after);
}

// Returns the text of the source that the change has moved to `path`, or an empty string. That one
// has the same text, or else the same name.
std::string text_before_move(const fs::path& path, const std::map<fs::path, std::string>& removed) {
    const std::string text = campaign::content_of(path);
    for (const auto& [old_path, old_text] : removed)
        if (old_text == text) return old_text;
    for (const auto& [old_path, old_text] : removed)
        if (old_path.filename() == path.filename()) return old_text;
    return {};
}

// Fills in which lines of `file` are new, and where lines were removed, by running diff(1) in the
// folder `scratch`. Blank lines and white space don't count.
void mark_changed_lines(const std::vector<std::string>& old_code, const fs::path& scratch,
                        ChangedFile& file) {
    write_filled_lines(old_code, scratch / "old");
    // diff doesn't see the blank lines, so its line n is the line numbers[n - 1] of the source.
    const std::vector<std::uint64_t> numbers = write_filled_lines(file.code, scratch / "new");
    // diff exits with 1 if the files differ, and with 2 after an error.
    const auto output =
        host::command_output_in(scratch, "{ diff -a -w -U0 old new; test $? -le 1; }");
    if (!output) throw std::system_error(std::make_error_code(std::errc::io_error), "diff");
    for (const std::string& line : split_at_each(*output, '\n')) {
        // "+7,2" means the lines 7 and 8, "+7" that line alone, and "+7,0" a gap after it.
        std::size_t first = 0;
        std::size_t count = 1;
        if (std::sscanf(line.c_str(), "@@ %*s +%zu,%zu", &first, &count) < 1) continue;
        // add_gap() needs a line on each side. A gap at either end of the file lies in no function.
        if (count == 0 && first > 0 && first < numbers.size())
            add_gap(numbers[first - 1], numbers[first], file);
        for (std::size_t i = 0; i < count; ++i) file.new_lines.insert(numbers.at(first - 1 + i));
    }
}

// A builder names files relative to a module or a crate, so its "util.go" may or may not be the
// repository's "tracker/util.go". That is only the same file if it has this function there.
bool is_defined_in(const ChangedFile& file, const rafts::CoveredFunction& function) {
    const std::string path = fs::path(function.file).lexically_normal();
    if (function.line == 0 || function.line > file.code.size()) return false;
    if (file.path == path) return true;
    const std::string name = function.name.substr(function.name.find_last_of(":.") + 1);
    return file.path.ends_with("/" + path) && has_any(file.code[function.line - 1], {name});
}

// Returns the number of the line that closes the function which begins in the line `first`.
std::uint64_t last_line_of_function(const std::vector<std::string>& code, std::uint64_t first) {
    int depth = 0;
    for (std::uint64_t number = first; number < code.size(); ++number) {
        const std::string& line = code[number - 1];
        for (const char c : line) depth += depth_change_by(c);
        // The body is still to come after `: term_{0},` in a constructor.
        const bool goes_on = line.ends_with(',') || code[number].starts_with('{');
        if (depth <= 0 && has_any(line, {"}", ";"}) && !goes_on) return number;
    }
    return code.size();
}

// Returns true if the function has a new line, or has lost some. A gap right before its first line
// lies outside of it.
bool touches(const ChangedFile& file, const rafts::CoveredFunction& function) {
    const std::uint64_t last = last_line_of_function(file.code, function.line);
    const auto has_line_from = [last](const std::set<std::uint64_t>& lines, std::uint64_t first) {
        return lines.lower_bound(first) != lines.upper_bound(last);
    };
    return has_line_from(file.new_lines, function.line) ||
           has_line_from(file.lines_after_gaps, function.line + 1);
}

}  // namespace

std::vector<std::string> code_lines_of(std::string_view text) {
    std::string code;
    while (!text.empty()) {
        const std::size_t comment = length_of_comment(text);
        const std::size_t literal = length_of_literal(text);
        std::string token(text.substr(0, std::max({comment, literal, std::size_t{1}})));
        text.remove_prefix(token.size());
        if (comment > 0) std::erase_if(token, [](char c) { return c != '\n'; });
        if (literal > 0) std::ranges::replace_if(token, depth_change_by, '?');
        code += token;
    }
    return split_at_each(code, '\n');
}

// Returns the sources whose code differs between the two versions, with the changed lines. Comments
// and white space don't count. A file that has moved is compared with its old self, so that not all
// of its lines look new.
std::vector<ChangedFile> changed_files(const campaign::BaseFiles& base,
                                       const campaign::BaseFiles& change, const fs::path& scratch) {
    std::map<fs::path, std::string> removed;  // the texts of the sources that only the base has
    for (const auto& [name, path] : campaign::files_of(base))
        if (!language_of_source(name).empty() && !fs::exists(change.top / name))
            removed[name] = campaign::content_of(path);
    std::vector<ChangedFile> files;
    for (const auto& [name, path] : campaign::files_of(change)) {
        const std::string language = language_of_source(name);
        if (language.empty()) continue;
        const std::string text = campaign::content_of(path);
        const fs::path old_path = base.top / name;
        const std::string old_text = fs::is_regular_file(old_path)
                                         ? campaign::content_of(old_path)
                                         : text_before_move(path, removed);
        if (text == old_text) continue;
        ChangedFile file{name, language, code_lines_of(text)};
        mark_changed_lines(code_lines_of(old_text), scratch, file);
        if (!file.new_lines.empty() || !file.lines_after_gaps.empty())
            files.push_back(std::move(file));
    }
    return files;
}

std::vector<rafts::CoveredFunction> changed_functions(
    const std::vector<ChangedFile>& files, const std::vector<rafts::CoveredFunction>& functions) {
    std::vector<rafts::CoveredFunction> changed;
    for (const ChangedFile& file : files)
        for (const rafts::CoveredFunction& function : functions) {
            if (!is_defined_in(file, function) || !touches(file, function)) continue;
            changed.push_back(function);
            changed.back().file = file.path;
            std::erase_if(changed.back().missed_lines, [&file](std::uint64_t line) {
                return !file.new_lines.contains(line) && !file.lines_beside_gaps.contains(line);
            });
        }
    return changed;
}

}  // namespace whitewater::tools
