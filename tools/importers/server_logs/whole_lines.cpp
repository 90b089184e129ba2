// Joins the parts of a line, and turns lists of bytes into text.
#include "tools/importers/server_logs/whole_lines.hpp"

#include <algorithm>
#include <charconv>
#include <optional>

#include "sim/base/lines.hpp"

namespace whitewater::tools {

namespace {

// A line of a container's log. Its text is between `begin` and `end`.
struct ContainerLine {
    std::string_view stream;
    std::size_t begin = 0;
    std::size_t end = 0;
    bool is_continued = false;  // true if the next line of its stream continues it
};

// Finds the program's text in a line that Docker or CRI has wrapped:
// {"log":"TEXT\n","stream":"stderr"} or TIME stderr F TEXT. Both cut long lines into parts. A part
// that goes on lacks the \n, or has P in place of F. Returns nullopt for any other line.
std::optional<ContainerLine> container_line(std::string_view line) {
    constexpr std::string_view opening = R"({"log":")";
    constexpr std::string_view closing = R"(","stream":")";
    // Docker cuts lines at this size; a shorter one is whole even without \n.
    constexpr std::size_t longest_part = 16'384;
    constexpr std::size_t stream_size = std::string_view("stderr").size();
    constexpr std::size_t tag_size = std::string_view(" stderr P ").size();
    if (line.starts_with(opening)) {
        const std::size_t end = line.rfind(closing);
        if (end == std::string_view::npos || end < opening.size()) return std::nullopt;
        const bool is_continued = end >= longest_part && !line.substr(0, end).ends_with("\\n");
        return ContainerLine{line.substr(end + closing.size(), stream_size), opening.size(), end,
                             is_continued};
    }
    // A line of CRI begins with its time, and so with the year.
    if (!line.starts_with("20")) return std::nullopt;
    const std::size_t time_ends = std::min(line.find(' '), line.size());
    const std::string_view tag = line.substr(time_ends, tag_size);
    if (!tag.starts_with(" std") || !(tag.ends_with(" P ") || tag.ends_with(" F ")))
        return std::nullopt;
    return ContainerLine{tag.substr(1, stream_size), time_ends + tag.size(), line.size(),
                         tag.ends_with(" P ")};
}

// Returns "ab" for {"MESSAGE":[97,98]}, which is how `journalctl -o json` writes a line with
// colors. Returns nullopt if the line has no such list.
std::optional<std::string> message_of_bytes(std::string_view line) {
    constexpr std::string_view mark = "MESSAGE\":";
    const std::size_t start = line.find(mark);
    if (start == std::string_view::npos) return std::nullopt;
    line.remove_prefix(std::min(line.find_first_not_of(' ', start + mark.size()), line.size()));
    if (!line.starts_with('[')) return std::nullopt;
    line.remove_prefix(1);
    std::string message;
    while (!line.starts_with(']')) {
        line.remove_prefix(std::min(line.find_first_not_of(", "), line.size()));
        unsigned char byte = 0;
        const auto [end, error] = std::from_chars(line.data(), line.data() + line.size(), byte);
        if (error != std::errc()) return std::nullopt;
        message += static_cast<char>(byte);
        line.remove_prefix(static_cast<std::size_t>(end - line.data()));
    }
    return message;
}

}  // namespace

std::string_view WholeLineReader::take() {
    const std::string_view line = take_line(text_);
    number_ = ++taken_;
    is_partial_ = false;
    if (std::optional<std::string> message = message_of_bytes(line))
        return restored_ = std::move(*message);
    return joined_with_rest(line);
}

// Joins the parts of a line that a container has cut up, and returns them within one wrapper.
// Returns any other line as it is.
std::string_view WholeLineReader::joined_with_rest(std::string_view line) {
    std::optional<ContainerLine> part = container_line(line);
    if (!part || !part->is_continued) return line;
    // Keep the opening of the first part's wrapper, the texts of all parts, and the closing of the
    // last. If a part is missing, is_partial() tells the caller.
    restored_ = line.substr(0, part->end);
    while (part->is_continued) {
        const auto next = container_line(text_.substr(0, text_.find('\n')));
        is_partial_ = !next || next->stream != part->stream;
        if (is_partial_) break;
        part = next;
        line = take_line(text_);
        ++taken_;
        restored_ += line.substr(part->begin, part->end - part->begin);
    }
    return restored_ += line.substr(part->end);
}

}  // namespace whitewater::tools
