// Writes the sections of a report. Each has a limit, and the calls get the room that is left.
#include "scenarios/failure/failure_report.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>

#include "scenarios/failure/markdown.hpp"
#include "scenarios/failure/words.hpp"
#include "scenarios/runner/adapters/crash.hpp"
#include "scenarios/runner/adapters/stacks.hpp"
#include "scenarios/runner/findings.hpp"
#include "sim/base/printable.hpp"

namespace whitewater::scenarios {

namespace {

// In bytes. Together with the diagram, they leave more than 10,000 for the calls.
constexpr std::size_t largest_scenario = 6'000;
constexpr std::size_t largest_story = 13'000;
constexpr std::size_t largest_block = 2'000;
constexpr std::size_t largest_call_list = 32'000;  // more would hide the rest
constexpr std::size_t most_other_findings = 3;

std::string mark_of(const RecordedRun& run) {
    if (has_stopped_itself(run)) return "the server fails here";
    return kv::mark_of(run.explanation);
}

std::string title_of(const Finding& finding) {
    constexpr std::size_t longest = 120;
    if (const auto check = raft::check_named(finding.name))
        return std::string(raft::check_row(*check).title);
    const std::string& words = finding.summary.empty() ? finding.sentence : finding.summary;
    return words.size() <= longest ? words : "A run fails with " + cut_to(finding.id, longest);
}

std::string opening(const RecordedRun& run, const ReportContext& context) {
    const Finding& finding = run.result.findings.front();
    const std::string raft = run.result.raft.empty() ? "Whitewater's own Raft" : run.result.raft;
    const std::string_view gravity = gravity_of(finding);
    std::string options;
    for (const auto& [name, value] : run.scenario.setup.options)
        options += fmt::format(" {}={}", name, value);
    options += context.options;
    std::string text = fmt::format(
        "# {}\n\n"
        "Whitewater, a deterministic simulator for Raft, found this. It runs the real code of the "
        "Raft on simulated servers (n1, n2, ...), with clients (c1, c2, ...) that use them as a "
        "key-value store. The same scenario always gives the same run.\n\n"
        "- Tested: {}\n",
        prose(title_of(finding)), prose(raft));
    if (!options.empty()) text += fmt::format("- Options:{}\n", prose(options));
    return text + fmt::format("- Whitewater: {}\n- Finding: {} ({}{}{})\n", WHITEWATER_VERSION,
                              prose(finding.id), name_of(finding.verdict),
                              gravity.empty() ? "" : ", ", gravity);
}

std::string what_goes_wrong(const RecordedRun& run) {
    const std::vector<Finding>& findings = run.result.findings;
    const Finding& first = findings.front();
    std::string text = fmt::format("\n## What goes wrong\n\n{}\n", prose(first.sentence));
    if (const auto check = raft::check_named(first.name)) {
        const raft::CheckRow& row = raft::check_row(*check);
        text += fmt::format("\nWhat must hold: {}", prose(row.meaning));
        if (!row.section.empty()) text += fmt::format(" (Ongaro's dissertation, {})", row.section);
        text += "\n";
    }
    if (findings.size() > 1) text += "\nThe same run also shows:\n\n";
    for (std::size_t i = 1; i < findings.size() && i <= most_other_findings; ++i)
        text += fmt::format("- {}\n", prose(findings[i].name + ": " + findings[i].sentence));
    const std::string output =
        stack_lines(first, run.result.stacks) + telling_lines(first, run.result.standard_error);
    return output.empty() ? text : text + "\n" + fenced("text", output, largest_block);
}

std::string scenario_section(const ReportContext& context) {
    const std::string if_shrunk = context.cutoff.empty()
                                      ? "It was shrunk to the steps that the failure needs."
                                      : context.cutoff;
    return fmt::format(
        "\n## The scenario\n\n{} The settings come first, then the steps.{}\n\n{}",
        context.is_shrunk ? if_shrunk
                          : "This is the run as it was found. `whitewater shrink` shortens it.",
        context.scenario_text.size() > largest_scenario ? " Only its beginning fits here." : "",
        fenced("text", context.scenario_text, largest_scenario));
}

// Returns the sentence that is about the cause, or else the first one that mentions it.
const kv::Sentence* sentence_of_cause(const RecordedRun& run) {
    const kv::Sentence* found = nullptr;
    if (has_stopped_itself(run)) return found;
    for (const kv::Sentence& each : run.explanation.sentences) {
        const auto at = std::find(each.events.begin(), each.events.end(), run.explanation.cause);
        if (at == each.events.end()) continue;
        if (at == each.events.begin()) return &each;
        if (found == nullptr) found = &each;
    }
    return found;
}

std::string story(const RecordedRun& run) {
    if (run.explanation.sentences.empty()) return {};
    const kv::Sentence* const cause = sentence_of_cause(run);
    std::string text = "\n## How it happens\n\n";
    std::size_t number = 0;
    std::size_t left_out = 0;
    for (const kv::Sentence& sentence : run.explanation.sentences) {
        const sim::Seq event = sentence.events.front();
        std::string line = fmt::format(
            "{}. At {}, event {}{}: {}\n", ++number, to_text(run.trace.records[event - 1].time),
            event, &sentence == cause ? ", **" + mark_of(run) + "**" : "", prose(sentence.text));
        for (const std::string& logged : sentence.log) line += "    - log: " + prose(logged) + "\n";
        if (text.size() + line.size() < largest_story || &sentence == cause)
            text += line;
        else
            ++left_out;
    }
    if (left_out > 0) text += fmt::format("\n{} more steps don't fit here.\n", left_out);
    return text;
}

std::string calls_section(const RecordedRun& run, std::size_t room) {
    const char* legend =
        !tells_actions(run)
            ? "`<-` is a message that arrives, and `->` one that leaves."
            : "`log:` and the texts in quotes are the library's own words. A crash during a save "
              "prevents the later actions of that call.";
    const std::string list = call_list(run, mark_of(run), std::min(room, largest_call_list));
    return fmt::format(
        "\n## The calls, in order\n\nA line with a server is a call to its Raft, and the indented "
        "lines say what that did. Lines with `--` happen outside of the Raft. {}\n\n"
        "<details open><summary>The calls</summary>\n\n{}\n</details>\n",
        legend, fenced("text", list, room));
}

}  // namespace

std::string harm_section(const std::string& note) {
    return fmt::format("\n## What it leads to\n\n{}\n", prose(note));
}

std::string harm_section(const std::string& note, const std::string& scenario_text,
                         const std::string& command) {
    return fmt::format(
        "{}\nThis run shows both, and `harm/REPORT.md` tells it step by step.\n\n{}\n{}\n"
        "The rest of this report is about the shortest run that breaks the rule.\n",
        harm_section(note), fenced("text", scenario_text, largest_scenario),
        fenced("sh", command, largest_block));
}

std::string failure_report(const RecordedRun& run, const ReportContext& context) {
    std::string text = opening(run, context) + what_goes_wrong(run) + context.harm;
    text += scenario_section(context) + story(run);
    if (const std::string diagram = report_diagram(run, mark_of(run)); !diagram.empty())
        text += "\n## The messages that matter\n\n" + fenced("mermaid", diagram, diagram.size());
    const std::string ending =
        "\n## To repeat it\n\n" +
        (context.scenario_file.empty()
             ? "With the folder of this report, run the test that found it:"
             : fmt::format("Save the scenario as `{}`, and run:", context.scenario_file)) +
        "\n\n" + fenced("sh", context.command, largest_block);
    constexpr std::size_t around_calls = 1'000;
    if (!run.calls.empty())
        text += calls_section(run, largest_report - text.size() - ending.size() - around_calls);
    return text + ending;
}

}  // namespace whitewater::scenarios
