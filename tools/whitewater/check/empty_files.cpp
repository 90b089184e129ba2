// Tells empty histories from empty logs of servers.
#include "tools/whitewater/check/empty_files.hpp"

#include <filesystem>

#include "sim/base/lines.hpp"
#include "tools/importers/histories/records.hpp"
#include "tools/whitewater/support/output/text_lines.hpp"

namespace whitewater::tools {

bool is_blank_text(std::string_view text) {
    text = linearizability::without_byte_order_mark(text);
    return text.find_first_not_of(" \t\r\n") == std::string_view::npos;
}

// Recognizes a history that has only its frame, such as "[]" or the header of a table. The user
// then hears that it has no operations, and not that its format is unknown.
bool is_history_without_operations(std::string_view text,
                                   const linearizability::Renamings& renamings) {
    constexpr std::size_t longest_frame = 10'000;
    if (text.size() > longest_frame || is_blank_text(text)) return false;
    text = linearizability::without_byte_order_mark(text);
    // The reader of tables knows a header only if its line has an end.
    if (text.find('\n') == std::string_view::npos &&
        linearizability::is_csv_history(std::string(text) + '\n', renamings))
        return true;
    std::string content;
    while (!text.empty()) {
        const std::string_view line = take_line(text);
        // A table with semicolons may begin each row with one, if its first column is empty.
        const bool is_comment = line.starts_with("; ") || line.starts_with(";; ");
        if (!is_comment) content += line;
    }
    std::erase_if(content, [](char character) { return is_blank_text({&character, 1}); });
    // `content` is empty if the file has only comments, because a blank file has returned above.
    return content.empty() || content == "[]" || content == "()" || content == "null";
}

bool has_extension(const std::string& file, std::string_view extension) {
    const std::string name = std::filesystem::path(file).filename().string() + '.';
    return linearizability::in_lower_case(name).find(std::string(extension) + '.') !=
           std::string::npos;
}

// Returns a history without operations for a blank file, in the format that the file's extension
// suggests. Returns nullopt if the name isn't that of a history.
std::optional<linearizability::Log> empty_history_named(const std::string& file) {
    using linearizability::Format;
    linearizability::Log log;
    log.file = file;
    if (has_extension(file, ".edn"))
        log.format = Format::jepsen_edn;
    else if (has_extension(file, ".csv") || has_extension(file, ".tsv"))
        log.style = "csv";
    else if (has_extension(file, ".json"))
        log.format = Format::jepsen_json;
    else if (has_extension(file, ".txt"))
        log.format = Format::etcd;
    // JSON lines are the default format of a Log, so they need no assignment.
    else if (!has_extension(file, ".jsonl") && !has_extension(file, ".ndjson"))
        return std::nullopt;
    return log;
}

}  // namespace whitewater::tools
