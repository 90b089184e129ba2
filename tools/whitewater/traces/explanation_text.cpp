// Formats explanations for a terminal.
#include "tools/whitewater/traces/explanation_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>

#include "sim/base/printable.hpp"
#include "sim/base/utf8.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/text_lines.hpp"
#include "tools/whitewater/traces/show/event_formatter.hpp"

namespace whitewater::tools {

namespace {

constexpr std::size_t most_columns = 100;
constexpr std::size_t fewest_columns = 40;

// Wraps the text at spaces. Each line starts with `margin`.
std::string wrapped(std::string_view text, std::string_view margin, std::size_t columns) {
    std::string lines(margin);
    std::size_t used = margin.size();
    for (std::size_t at = 0; at < text.size();) {
        const std::size_t end = std::min(text.find(' ', at), text.size());
        const std::string_view word = text.substr(at, end - at);
        const bool is_first = used == margin.size();
        if (!is_first && used + 1 + count_characters(word) > columns) {
            lines += fmt::format("\n{}{}", margin, word);
            used = margin.size() + count_characters(word);
        } else {
            lines += fmt::format("{}{}", is_first ? "" : " ", word);
            used += (is_first ? 0 : 1) + count_characters(word);
        }
        at = end + 1;
    }
    return lines;
}

}  // namespace

std::string_view title_of_explanation(bool failed) {
    return failed ? "how it happened" : "what happened to the unconfirmed writes";
}

std::string to_text(const kv::Explanation& explanation, const sim::Trace& trace,
                    std::string_view title) {
    if (explanation.sentences.empty()) return {};
    const std::size_t terminal = terminal_width();
    const std::size_t columns =
        terminal == 0 ? most_columns : std::clamp(terminal, fewest_columns, most_columns);
    std::string text = fmt::format("{}\n", title);
    std::size_t number = 0;
    for (const kv::Sentence& sentence : explanation.sentences) {
        const sim::Seq seq = sentence.events.front();
        text += fmt::format("  {:2}  at {}, event {}\n{}\n", ++number,
                            to_text(trace.records[seq - 1].time), seq,
                            wrapped(printable(sentence.text), "      ", columns));
    }
    return text;
}

void report_refuted_steps(const kv::Explanation& explanation) {
    for (const std::string& wrong : explanation.refuted)
        print_err(
            "This is a bug in Whitewater, please report it. The explanation leaves out a step "
            "because {}\n",
            wrong);
}

void report_refuted_steps(const kv::Explanation& explanation, std::string_view file) {
    for (const std::string& wrong : explanation.refuted)
        print_err(
            "{}: the trace contradicts itself, so it was changed or damaged after it was "
            "recorded. (If it wasn't, please report this.) The explanation leaves out a step "
            "because {}\n",
            file, wrong);
}

}  // namespace whitewater::tools
