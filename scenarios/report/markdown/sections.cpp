// Shortens the explanation for a reader who has just seen the harm and the scenario.
#include <fmt/format.h>

#include <algorithm>
#include <tuple>
#include <utility>

#include "kv/store/trace_schema.hpp"
#include "scenarios/report/markdown/markdown.hpp"
#include "scenarios/report/markdown/sections.hpp"
#include "scenarios/explain/events/words.hpp"

namespace whitewater::scenarios {

namespace {

// The priority of a sentence when the story must be shortened. Earlier ranks are kept first.
enum class StoryRank : std::uint8_t { cause, harm, milestone, other, aftermath };

StoryRank story_rank(const kv::Sentence& sentence, const sim::Trace& trace,
                     const std::vector<const Finding*>& above) {
    using enum kv::TraceKind;
    const sim::Record& event = trace.records[sentence.events.front() - 1];
    for (const Finding* finding : above)
        if (finding->name == sentence.check) return StoryRank::harm;
    if (above.front()->event != 0 && event.seq > above.front()->event) return StoryRank::aftermath;
    // The scenario already has the faults, and the sentence about an election has its votes.
    const bool is_implied = event.kind == sim::Kind::fault_on || has_kind(event, step) ||
                            has_kind(event, invoke) || has_kind(event, voted);
    return is_implied ? StoryRank::other : StoryRank::milestone;
}

// Returns the priority of an event if Raft's logs don't explain the failure: the evidence of a
// finding comes first, and the events of clients and stalled threads come last.
StoryRank rank_beyond_raft(sim::Seq seq, const RecordedRun& run) {
    for (const kv::Sentence& sentence : run.explanation.sentences)
        if (!sentence.check.empty() &&
            std::count(sentence.events.begin(), sentence.events.end(), seq) > 0)
            return StoryRank::harm;
    const sim::Record& event = run.trace.records[seq - 1];
    return is_client(event.node) || has_kind(event, kv::TraceKind::stalled) ? StoryRank::other
                                                                            : StoryRank::milestone;
}

}  // namespace

std::string without_line_numbers(std::string text) {
    constexpr std::string_view start = "' (line ";
    for (std::size_t quote = text.find(start); quote != std::string::npos;
         quote = text.find(start, quote + 1)) {
        const std::size_t end = text.find_first_not_of("0123456789", quote + start.size());
        if (end == std::string::npos) break;
        if (text[end] == ')')
            text.erase(quote + 1, end - quote);
        else if (text[end] == ',')
            text.replace(quote, end + 2 - quote, "' (");
    }
    return text;
}

std::size_t word_count(std::string_view text) {
    const auto is_space = [](char c) { return c == ' ' || c == '\n' || c == '\t'; };
    std::size_t count = 0;
    for (std::size_t i = 0; i < text.size(); ++i)
        if (!is_space(text[i]) && (i == 0 || is_space(text[i - 1]))) ++count;
    return count;
}

const kv::Sentence* sentence_of_cause(const RecordedRun& run) {
    const kv::Sentence* best = nullptr;
    if (has_stopped_unexplained(run) || run.explanation.evidence.empty()) return best;
    for (const kv::Sentence& sentence : run.explanation.sentences) {
        const auto mention =
            std::find(sentence.events.begin(), sentence.events.end(), run.explanation.cause);
        if (mention == sentence.events.end()) continue;
        // A sentence is about its first event.
        const bool is_about_cause = mention == sentence.events.begin();
        if (best == nullptr || (is_about_cause && best->events.front() != run.explanation.cause))
            best = &sentence;
    }
    return best;
}

// Returns the report's section "How it happens": the explanation's sentences as a list in Markdown,
// in the order of time. If they exceed `most_words`, it keeps those with the best rank, and among
// those the nearest to the cause. `above` has the findings that the report has already stated.
std::string story_list(const RecordedRun& run, const std::vector<const Finding*>& above,
                       std::size_t most_words) {
    const kv::Sentence* const cause = sentence_of_cause(run);
    // Without a cause, the sentences nearest to the end of the run are kept.
    const sim::Seq center = cause != nullptr ? run.explanation.cause : run.trace.records.size();
    std::vector<std::string> lines;
    // Each line's rank, its distance from `center` in events, and its index in `lines`.
    std::vector<std::tuple<StoryRank, sim::Seq, std::size_t>> order;
    for (const kv::Sentence& sentence : run.explanation.sentences) {
        // The first event is the sentence's own. Events are numbered from 1.
        const sim::Seq event = sentence.events.front();
        std::string words = markdown_escaped(sentence.abridged.value_or(sentence.text));
        if (&sentence == cause && run.explanation.is_decision)
            words = fmt::format("**{}**, above.{}{}", capitalized(heading_of(run.explanation)),
                                words.empty() ? "" : " ", words);
        else if (&sentence == cause && !words.empty())
            words = fmt::format("**Start here** (event {}): {}", center, words);
        if (words.empty()) continue;
        const StoryRank rank = is_outside_raft_log(run) ? rank_beyond_raft(event, run)
                                                        : story_rank(sentence, run.trace, above);
        const sim::Seq distance = std::max(event, center) - std::min(event, center);
        order.emplace_back(&sentence == cause ? StoryRank::cause : rank, distance, lines.size());
        lines.push_back(
            fmt::format("- {}: {}\n", to_text(run.trace.records[event - 1].time), words));
    }
    std::sort(order.begin(), order.end());
    std::size_t used = 0;
    std::size_t left_out = 0;
    for (const auto& [rank, distance, i] : order) {
        if (used < most_words) {
            used += word_count(lines[i]);
        } else {
            // Erasing the line would shift the indexes in `order`.
            lines[i].clear();
            ++left_out;
        }
    }
    if (is_outside_raft_log(run) && !lines.empty())
        lines.emplace_back(
            "\nThese are the nearest events. `whitewater show` has all faults and operations.\n");
    else if (left_out > 0)
        lines.push_back(fmt::format("\nThe full explanation has {} more items.\n", left_out));
    return fmt::format("{}", fmt::join(lines, ""));
}

}  // namespace whitewater::scenarios
