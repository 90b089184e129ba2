// Formats the line of progress, and keeps it within the terminal's width.
#include "tools/whitewater/support/progress.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/host/text_lines.hpp"
#include "sim/base/text.hpp"
#include "tools/whitewater/support/output/style.hpp"
#include "tools/whitewater/support/output/wrap.hpp"

namespace whitewater::tools {

namespace {

// Returns "[00:01:05] [====>     ]".
std::string clock_and_bar(const ProgressSnapshot& progress) {
    constexpr std::size_t length = 12;
    const auto full = static_cast<std::size_t>(std::clamp(progress.done, 0.0, 1.0) * length);
    const std::int64_t time = progress.elapsed.us / 1'000'000;
    return fmt::format("[{:02}:{:02}:{:02}] [{:<{}.{}}]", time / 3'600, time / 60 % 60, time % 60,
                       std::string(full, '=') + '>', length, length);
}

// Returns as many words as fit in one line of the terminal. If the line wrapped, a carriage return
// couldn't go back to its start.
std::string fitted(const std::string& text) {
    const std::size_t room = std::max<std::size_t>(terminal_width(STDERR_FILENO), 2) - 1;
    const std::string lines = wrapped(printable(text), room, 0);
    return std::string(first_characters(std::string_view(lines).substr(0, lines.find('\n')), room));
}

void paint_first(std::string& line, const std::string& part, Style style) {
    if (const std::size_t start = line.find(part); start != std::string::npos)
        line.replace(start, part.size(), painted(part, style));
}

}  // namespace

bool ProgressLine::is_visible() {
    return supports_escape_codes(STDERR_FILENO);
}

void ProgressLine::show(const std::string& text) {
    if (is_visible_) replace(fitted(text));
}

void ProgressLine::show(const ProgressSnapshot& progress) {
    if (!is_visible_ || (!shown_.empty() && progress.elapsed < next_)) return;
    next_ = progress.elapsed + milliseconds(100);
    const std::string failed = fmt::format("{} failed", progress.failed);
    std::string line = fitted(fmt::format("running {} {}, {}; {}", clock_and_bar(progress),
                                          counted(progress.runs, "run"), failed, progress.detail));
    if (line.ends_with(';') || line.ends_with(',')) line.pop_back();
    if (has_colors(STDERR_FILENO)) {
        paint_first(line, failed, progress.failed == 0 ? Style::plain : Style::bad);
        paint_first(line, "running", Style::good);
    }
    replace(line);
}

void ProgressLine::replace(const std::string& line) {
    if (line == shown_) return;
    print_err_bytes("\r" + line + "\033[K");
    shown_ = line;
}

void ProgressLine::clear() {
    if (!shown_.empty()) print_err_bytes("\r\033[K");
    shown_.clear();
}

}  // namespace whitewater::tools
