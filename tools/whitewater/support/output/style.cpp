// Decides whether to use colors, and has the table of the words that get one.
#include "tools/whitewater/support/output/style.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdlib>

namespace whitewater::tools {

namespace {

// The part of a line that gets the style.
enum class Reach : std::uint8_t { words, second_colon, parenthesis, line, heading };

struct Opening {
    std::size_t indent = 0;
    std::string_view words;
    Style style{};
    Reach reach = Reach::words;
};

constexpr std::array openings = {
    Opening{0, "FAILED ", Style::bad},
    Opening{0, "FAIL ", Style::bad, Reach::parenthesis},
    Opening{0, "NEW ", Style::bad, Reach::parenthesis},
    Opening{0, "known ", Style::warning},
    Opening{0, "gone ", Style::good},
    Opening{0, "NOT LINEARIZABLE ", Style::bad},
    Opening{0, "passed", Style::good},
    Opening{0, "linearizable ", Style::good},
    Opening{0, "skipped ", Style::warning},
    Opening{0, "vacuous ", Style::warning},
    Opening{0, "undecided ", Style::warning},
    Opening{0, "interrupted", Style::warning},
    Opening{0, "advice ", Style::warning},
    Opening{0, "whitewater:", Style::bad},
    Opening{0, "reproduce with", Style::strong, Reach::heading},
    Opening{0, "how it happened", Style::strong, Reach::heading},
    Opening{0, "what happened to ", Style::strong, Reach::heading},
    Opening{0, "next, ", Style::strong, Reach::heading},
    Opening{0, "checked ", Style::faint, Reach::line},
    Opening{0, "ran ", Style::faint, Reach::line},
    Opening{0, "exempt ", Style::faint, Reach::line},
    Opening{0, "# ", Style::faint, Reach::line},
    Opening{2, "safety: ", Style::bad, Reach::second_colon},
    Opening{2, "not linearizable: ", Style::bad, Reach::second_colon},
    Opening{2, "liveness: ", Style::bad, Reach::second_colon},
    Opening{2, "expectation: ", Style::bad, Reach::second_colon},
    Opening{2, "nondeterministic: ", Style::bad, Reach::second_colon},
    Opening{2, "internal error: ", Style::bad, Reach::second_colon},
    Opening{2, "vacuous: ", Style::warning, Reach::second_colon},
    Opening{2, "undecided: ", Style::warning, Reach::second_colon},
    Opening{2, "also: ", Style::warning, Reach::second_colon},
    Opening{2, "known: ", Style::warning, Reach::second_colon},
    Opening{2, "advice: ", Style::warning, Reach::second_colon},
    Opening{2, "warning", Style::warning},
    Opening{2, "gravity:", Style::faint},
    Opening{2, "id:", Style::faint},
    Opening{2, "signature: ", Style::faint, Reach::line},
    Opening{2, "checked", Style::faint, Reach::line},
    Opening{2, "exempt: ", Style::faint, Reach::line},
    Opening{2, "whitewater ", Style::command, Reach::line},
    Opening{7, "whitewater ", Style::command, Reach::line},
};

std::string_view variable(const char* name) {
    const char* const value = std::getenv(name);
    return value == nullptr ? "" : value;
}

// Paints the line from `begin` up to `end`, which may be npos.
std::string with_part(std::string_view line, std::size_t begin, std::size_t end, Style style) {
    end = std::min(end, line.size());
    return fmt::format("{}{}{}", line.substr(0, begin),
                       painted(line.substr(begin, end - begin), style), line.substr(end));
}

std::string with_opening(std::string_view line, const Opening& opening) {
    const std::size_t behind = opening.indent + opening.words.find_last_not_of(' ') + 1;
    const std::size_t end = opening.reach == Reach::words          ? behind
                            : opening.reach == Reach::second_colon ? line.find(':', behind)
                            : opening.reach == Reach::parenthesis  ? line.find(" (")
                                                                   : line.size();
    return (opening.reach == Reach::heading ? "\n" : "") +
           with_part(line, opening.indent, end, opening.style);
}

// Returns true for the line above a step of an explanation: "12  at 0.5s, event 7".
bool is_numbered(std::string_view words) {
    const std::size_t digits = words.find_first_not_of("0123456789");
    return digits != 0 && digits < words.size() && words.substr(digits).starts_with("  at ");
}

}  // namespace

bool has_cursor(int descriptor) {
    return isatty(descriptor) != 0 && variable("TERM") != "dumb";
}

bool has_colors(int descriptor) {
    return variable("NO_COLOR").empty() && has_cursor(descriptor);
}

std::string painted(std::string_view text, Style style) {
    constexpr std::array codes = {"", "1;31", "1;32", "35", "1", "2", "36"};
    if (style == Style::plain || text.empty()) return std::string(text);
    return fmt::format("\033[{}m{}\033[0m", codes[static_cast<std::size_t>(style)], text);
}

std::string highlighted(std::string_view line) {
    const std::size_t indent = std::min(line.find_first_not_of(' '), line.size());
    const std::string_view words = line.substr(indent);
    for (const Opening& opening : openings)
        if (opening.indent == indent && words.starts_with(opening.words))
            return with_opening(line, opening);
    if (is_numbered(words))
        return with_part(line, indent, std::string_view::npos,
                         words.find("<-") == std::string_view::npos ? Style::faint : Style::bad);
    if (words.find_first_not_of('^') == std::string_view::npos)
        return with_part(line, indent, std::string_view::npos, Style::bad);
    if (const std::size_t fails = line.rfind(" fails:");
        line.starts_with("seed ") && fails != std::string_view::npos)
        return with_part(line, fails + 1, std::string_view::npos, Style::bad);
    return std::string(line);
}

}  // namespace whitewater::tools
