// Says in one sentence where a run goes wrong, and shows the evidence.
#include <fmt/format.h>

#include "scenarios/report/markdown/markdown.hpp"
#include "scenarios/report/markdown/sections.hpp"
#include "scenarios/explain/events/words.hpp"

namespace whitewater::scenarios {

namespace {

std::string evidence_table(const std::vector<ShortExplanation::Event>& events) {
    if (events.empty()) return {};
    std::string table = "|Time|Event|What happens|\n|--:|--:|---|\n";
    for (const ShortExplanation::Event& event : events)
        table += fmt::format("|{0}|{1}|{3}{2}{3}|\n", time_with_six_decimals(event.record.time),
                             event.record.seq, markdown_escaped(event.sentence),
                             event.is_cause ? "**" : "");
    return table;
}

// Returns the lines that the Raft logged at the cause, and the complaint that it logs repeatedly.
std::string quoted_lines(const ShortExplanation& explanation) {
    std::string lines;
    for (const std::string& line : explanation.log) lines += fmt::format("log: {}\n", line);
    if (!explanation.complaint.empty()) lines += explanation.complaint + "\n";
    return lines.empty() ? "" : "\n" + fenced("text", lines, 2 * lines.size());
}

}  // namespace

std::string cause_section(const ShortExplanation& explanation) {
    const std::string cause =
        explanation.cause.empty() ? "" : markdown_escaped(explanation.cause) + "\n\n";
    return cause + evidence_table(explanation.events) + quoted_lines(explanation);
}

}  // namespace whitewater::scenarios
