// Says in one sentence where a run goes wrong, and shows the evidence.
#include <fmt/format.h>

#include "scenarios/failure/event_formatter.hpp"
#include "scenarios/failure/markdown.hpp"
#include "scenarios/failure/report/sections.hpp"
#include "scenarios/failure/words.hpp"

namespace whitewater::scenarios {

namespace {

constexpr std::size_t most_log_lines = 3;
constexpr std::size_t longest_quote = 200;

std::string evidence_table(const RecordedRun& run) {
    const kv::Explanation& explanation = run.explanation;
    if (explanation.evidence.empty()) return {};
    const EventFormatter formatter(run.trace, EventFormatter::Wording::sentences);
    std::string table = "|Time|Event|What happens|\n|--:|--:|---|\n";
    for (const sim::Seq seq : explanation.evidence) {
        const sim::Record& event = run.trace.records[seq - 1];
        table += fmt::format("|{0}|{1}|{3}{2}{3}|\n", time_with_six_decimals(event.time), seq,
                             markdown_escaped(cut_to(formatter.describe(event), longest_quote)),
                             seq == explanation.cause ? "**" : "");
    }
    return table;
}

// Returns the lines that the Raft logged at the cause, and the complaint that it logs repeatedly.
std::string quoted_lines(const RecordedRun& run) {
    std::string lines;
    if (const kv::Sentence* cause = sentence_of_cause(run))
        for (std::size_t i = 0; i < std::min(cause->log.size(), most_log_lines); ++i)
            lines += fmt::format("log: {}\n", cut_to(cause->log[i], longest_quote));
    if (!run.explanation.complaint.empty())
        lines += cut_to(run.explanation.complaint, 2 * longest_quote) + "\n";
    return lines.empty() ? "" : "\n" + fenced("text", lines, 2 * lines.size());
}

}  // namespace

std::string cause_section(const RecordedRun& run) {
    const kv::Explanation& explanation = run.explanation;
    if (has_stopped_unexplained(run)) return {};
    const std::string gist =
        explanation.gist.empty() ? "" : markdown_escaped(explanation.gist) + "\n\n";
    return gist + evidence_table(run) + quoted_lines(run);
}

}  // namespace whitewater::scenarios
