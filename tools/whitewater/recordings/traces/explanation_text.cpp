// Formats explanations for a terminal.
#include "tools/whitewater/recordings/traces/explanation_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>

#include "scenarios/failure/event_formatter.hpp"
#include "scenarios/failure/words.hpp"
#include "sim/base/printable.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/text_lines.hpp"

namespace whitewater::tools {

namespace {

constexpr std::size_t most_columns = 100;
constexpr std::size_t fewest_columns = 40;

// Returns the explanation's short summary, and a line for each event that proves it.
std::string cause_lines(const kv::Explanation& explanation, const sim::Trace& trace,
                        std::size_t columns) {
    std::string complaint =
        explanation.complaint.empty()
            ? ""
            : wrapped("  " + printable(explanation.complaint), columns, 4) + '\n';
    if (explanation.gist.empty()) return complaint;
    const scenarios::EventFormatter formatter(trace, scenarios::EventFormatter::Wording::sentences);
    std::string text = fmt::format("{}\n{}\n", heading_of(explanation),
                                   wrapped("  " + printable(explanation.gist), columns, 2));
    for (const sim::Seq seq : explanation.evidence) {
        const sim::Record& event = trace.records[seq - 1];
        const std::string time = fmt::format("  {} {:>10}  ", seq == explanation.cause ? '>' : ' ',
                                             scenarios::time_with_six_decimals(event.time));
        text += wrapped(time + printable(formatter.describe(event)), columns, time.size()) + '\n';
    }
    return text + complaint;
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
    std::string text = fmt::format("{}{}\n", cause_lines(explanation, trace, columns), title);
    std::size_t number = 0;
    bool has_marked = trace.findings.empty() && !explanation.is_decision;  // no cause to mark
    for (const kv::Sentence& sentence : explanation.sentences) {
        const sim::Seq seq = sentence.events.front();
        const bool is_cause = !has_marked && seq == explanation.cause;
        has_marked = has_marked || is_cause;
        text += fmt::format("  {:2}  at {}, event {}{}\n", ++number,
                            to_text(trace.records[seq - 1].time), seq,
                            is_cause ? std::string("  <- ") + mark_of(explanation) : "");
        text += wrapped("      " + printable(sentence.text), columns, 6) + '\n';
        for (const std::string& line : sentence.log)
            text += wrapped("      log: " + printable(line), columns, 11) + '\n';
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
