// Chooses the parts of a short explanation, and lays them out as plain text.
#include "scenarios/report/result/short_explanation.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/explain/events/event_formatter.hpp"
#include "scenarios/explain/events/words.hpp"
#include "scenarios/report/result/loss.hpp"
#include "sim/base/printable.hpp"

namespace whitewater::scenarios {

namespace {

constexpr std::size_t most_log_lines = 3;
constexpr std::size_t longest_quote = 200;  // in bytes

// Cuts huge keys and values, so that the rest of their sentence stays in view.
std::string with_short_words(std::string_view text) {
    constexpr std::size_t longest_word = 90;
    std::string shortened;
    for (std::size_t space = text.find(' '); space != std::string_view::npos;
         space = text.find(' ')) {
        shortened += cut_to(text.substr(0, space), longest_word) + ' ';
        text.remove_prefix(space + 1);
    }
    return shortened + cut_to(text, longest_word);
}

std::vector<ShortExplanation::Event> events_of(const kv::Explanation& story,
                                               const sim::Trace& trace) {
    std::vector<ShortExplanation::Event> events;
    if (story.evidence.empty()) return events;
    const EventFormatter formatter(trace, EventFormatter::Wording::sentences);
    for (const sim::Seq seq : story.evidence) {
        const sim::Record& record = trace.records[seq - 1];
        const std::string sentence =
            cut_to(with_short_words(formatter.describe(record)), longest_quote);
        events.push_back({record, sentence, seq == story.cause});
    }
    return events;
}

std::vector<std::string> log_at_cause(const kv::Explanation& story) {
    std::vector<std::string> lines;
    for (const kv::Sentence& sentence : story.sentences)
        for (const std::string& line : sentence.log)
            if (lines.size() < most_log_lines) lines.push_back(cut_to(line, longest_quote));
    return lines;
}

// An early vote request sets the verdict of a run whose loss is a stale read. If the read doesn't
// depend on it, this returns a sentence about that request; otherwise an empty string.
std::string unlinked_verdict(const std::vector<Finding>& findings, const kv::Explanation& story) {
    if (findings.empty() || story.sentences.empty()) return {};
    const Finding& verdict = findings.front();
    const auto tells_it = [&](const kv::Sentence& told) { return told.check == verdict.name; };
    if (verdict.gravity != raft::Gravity::hazard || story.wrong_answer.empty() ||
        std::any_of(story.sentences.begin(), story.sentences.end(), tells_it))
        return {};
    return "The verdict comes from a separate violation: " + summary_opening(verdict);
}

}  // namespace

// Returns the one or two findings with which a report begins: the worst harm, and a client's wrong
// answer. If `harm_id` names a harm that the run has, that is preferred. REQUIRES: the findings are
// ranked, the worst first.
std::vector<const Finding*> leading_findings(const std::vector<Finding>& findings,
                                             const std::string& harm_id) {
    if (findings.empty()) return {};
    const Finding* gravest = &findings.front();
    // One ID can occur as a harm and as a hazard. A lower gravity is worse.
    for (const Finding& finding : findings)
        if (finding.id == gravest->id && finding.gravity < gravest->gravity) gravest = &finding;
    for (const Finding& finding : findings) {
        const bool is_that_harm = finding.id == harm_id && finding.gravity == raft::Gravity::harm;
        if (is_that_harm && gravest->id != harm_id) gravest = &finding;
    }
    const auto answer = std::find_if(findings.begin(), findings.end(), [](const Finding& finding) {
        return finding.verdict == Verdict::not_linearizable;
    });
    if (answer == findings.end() || &*answer == gravest) return {gravest};
    // A broken rule sets the verdict of a run with a stale read, but the read is the loss.
    if (gravest->gravity != raft::Gravity::harm) return {&*answer};
    return {gravest, &*answer};
}

// Collects the parts with which every account of a failure opens: what was lost, one sentence about
// the cause, the events that show it, and what the Raft logged there.
ShortExplanation short_explanation(const std::vector<Finding>& findings, const sim::Trace& trace,
                                   const kv::Explanation& story, const std::string& harm_id) {
    ShortExplanation explanation;
    explanation.cause = story.gist;
    for (const Finding* finding : leading_findings(findings, harm_id)) {
        std::string loss = capitalized(with_short_words(summary_headline(*finding, story)));
        // The first line of a panic may only introduce the next ones.
        if (loss.ends_with(':')) loss.pop_back();
        const bool has_end = loss.ends_with('.') || loss.ends_with('?');
        explanation.losses.push_back(has_end ? loss : loss + ".");
        explanation.cause += remarks_after_gist(*finding, story);
        if (!finding->hint.empty()) explanation.hints.push_back(finding->hint);
    }
    for (const std::string& more : {story.unusual, unlinked_verdict(findings, story)})
        if (!more.empty()) explanation.cause += (explanation.cause.empty() ? "" : " ") + more;
    explanation.heading = story.gist.empty() ? "the evidence" : heading_of(story);
    explanation.events = events_of(story, trace);
    // Without evidence, the story's cause is only its last event, and the log there is unrelated.
    if (!explanation.events.empty()) explanation.log = log_at_cause(story);
    explanation.complaint = cut_to(story.complaint, 2 * longest_quote);
    return explanation;
}

// Lays the explanation out for a terminal, as escaped lines that begin with `indent` spaces and are
// wrapped at `columns`. A ">" marks the event that caused the failure.
std::string to_text(const ShortExplanation& explanation, std::size_t indent, std::size_t columns) {
    std::string text;
    const auto add_line = [&](const std::string& label, const std::string& words) {
        if (words.empty()) return;
        const std::string start = std::string(indent, ' ') + label;
        const std::size_t hanging_indent = std::min(start.size(), columns / 2);
        text += wrapped(start + printable(words), columns, hanging_indent) + '\n';
    };
    for (const std::string& loss : explanation.losses) add_line("", loss);
    add_line("", explanation.cause);
    for (const ShortExplanation::Event& event : explanation.events) {
        const char mark = event.is_cause ? '>' : ' ';
        const std::string time = time_with_six_decimals(event.record.time);
        add_line(fmt::format("{} {:>10}  ", mark, time), event.sentence);
    }
    // A warning that the stalled Raft keeps logging takes the place of the last line of its log.
    if (!explanation.log.empty() && explanation.complaint.empty())
        add_line("log: ", explanation.log.back());
    add_line("", explanation.complaint);
    for (const std::string& hint : explanation.hints) add_line("hint: ", hint);
    return text;
}

}  // namespace whitewater::scenarios
