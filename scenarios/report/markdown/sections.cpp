// The sections of REPORT.md that tell the story: the cause, the steps, the members, and the
// versions.
#include "scenarios/report/markdown/sections.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <span>
#include <tuple>
#include <vector>

#include "kv/store/trace_schema.hpp"
#include "scenarios/explain/builder/trace_index.hpp"
#include "scenarios/report/markdown/markdown.hpp"
#include "sim/base/text.hpp"
#include "sim/base/words.hpp"

namespace whitewater::scenarios {

namespace {

// The priority of a sentence when the story must be shortened. Earlier ranks are kept first.
enum class StoryRank : std::uint8_t { cause, harm, milestone, other, aftermath };

StoryRank story_rank(const explain::Sentence& sentence, const sim::Trace& trace,
                     const std::vector<const Finding*>& above) {
    using enum kv::TraceKind;
    const sim::Record& event = trace.records[sentence.events.front() - 1];
    for (const Finding* finding : above)
        if (finding->name() == sentence.check) return StoryRank::harm;
    if (above.front()->event != 0 && event.seq > above.front()->event) return StoryRank::aftermath;
    // The scenario already has the faults, and the sentence about an election has its votes.
    const bool is_implied = event.kind == sim::Kind::fault_on || has_kind(event, step) ||
                            has_kind(event, invoke) || has_kind(event, voted);
    return is_implied ? StoryRank::other : StoryRank::milestone;
}

// Returns the priority of an event if Raft's logs don't explain the failure: the evidence of a
// finding comes first, and the events of clients and stalled threads come last.
StoryRank rank_beyond_raft(sim::Seq seq, const RecordedRun& run) {
    for (const explain::Sentence& sentence : run.explanation.sentences)
        if (!sentence.check.empty() && std::ranges::contains(sentence.events, seq))
            return StoryRank::harm;
    const sim::Record& event = run.trace.records[seq - 1];
    return is_client(event.node) || has_kind(event, kv::TraceKind::stalled) ? StoryRank::other
                                                                            : StoryRank::milestone;
}

// The report has already stated a wrong decision, so the story points back to that.
std::string marked_as_cause(const std::string& words, const explain::Explanation& story) {
    if (story.is_decision)
        return fmt::format("**{}**, above.{}{}", capitalized(heading_of(story)),
                           words.empty() ? "" : " ", words);
    return words.empty() ? "" : fmt::format("**Start here** (event {}): {}", story.cause, words);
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
    return parts_between(text, " \n\t").size();
}

const explain::Sentence* sentence_of_cause(const RecordedRun& run) {
    const explain::Explanation& story = run.explanation;
    if (story.evidence.empty() || (has_stopped_itself(run) && !has_lead(story))) return nullptr;
    // A sentence is about its first event.
    for (const explain::Sentence& sentence : story.sentences)
        if (!sentence.events.empty() && sentence.events.front() == story.cause) return &sentence;
    for (const explain::Sentence& sentence : story.sentences)
        if (std::ranges::contains(sentence.events, story.cause)) return &sentence;
    return nullptr;
}

// Returns the report's section "How it happens": the explanation's sentences as a list in Markdown,
// in the order of time. If they exceed `most_words`, it keeps those with the best rank, and among
// those the nearest to the cause. `above` has the findings that the report has already stated.
std::string story_list(const RecordedRun& run, const std::vector<const Finding*>& above,
                       std::size_t most_words) {
    const explain::Sentence* const cause = sentence_of_cause(run);
    // Without a cause, the sentences nearest to the end of the run are kept.
    const sim::Seq center = cause != nullptr ? run.explanation.cause : run.trace.records.size();
    std::vector<std::string> lines;
    // Each line's rank, its distance from `center` in events, and its index in `lines`.
    std::vector<std::tuple<StoryRank, sim::Seq, std::size_t>> order;
    for (const explain::Sentence& sentence : run.explanation.sentences) {
        // The first event is the sentence's own. Events are numbered from 1.
        const sim::Seq event = sentence.events.front();
        std::string words = markdown_escaped(sentence.abridged.value_or(sentence.text));
        if (&sentence == cause) words = marked_as_cause(words, run.explanation);
        if (words.empty()) continue;
        const StoryRank rank = is_outside_raft_log(run) ? rank_beyond_raft(event, run)
                                                        : story_rank(sentence, run.trace, above);
        const sim::Seq distance = std::max(event, center) - std::min(event, center);
        order.emplace_back(&sentence == cause ? StoryRank::cause : rank, distance, lines.size());
        lines.push_back(
            fmt::format("- {}: {}\n", to_text(run.trace.records[event - 1].time), words));
    }
    std::ranges::sort(order);
    std::size_t used = 0;
    for (const auto& [rank, distance, i] : order) {
        if (used >= most_words) lines[i].clear();  // erasing it would shift the indexes in `order`
        used += word_count(lines[i]);
    }
    const auto left_out = std::ranges::count(lines, "");
    if (is_outside_raft_log(run) && !lines.empty())
        lines.emplace_back(
            "\nThese are the nearest events. `whitewater show` has all faults and operations.\n");
    else if (left_out > 0)
        lines.push_back(fmt::format("\nThe full explanation has {} more items.\n", left_out));
    return fmt::format("{}", fmt::join(lines, ""));
}

// Says in one sentence where a run goes wrong, and shows the evidence.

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

// Shows the last changes of members before a failure, because Rafts differ in when they use one.

namespace {

constexpr std::size_t most_changes = 4;

struct MemberChange {
    const sim::Record* appended = nullptr;  // the event in which the first server appended it
    bool was_asked = false;                 // false for an entry with the initial members
    std::string members{};
    std::string first_use{};  // the first server to use the members: "n1 at 0.200000s"
    std::optional<Time> committed{};
    bool has_lost = false;  // another entry was committed at its index
};

// Notes the fate of each change up to the index that the event's server has committed or applied.
// With a bug, n1 commits another entry at that index, and n2 later commits the change all the same.
void settle(std::vector<MemberChange>& changes, const sim::Record& event,
            explain::TraceIndex& index) {
    for (MemberChange& change : changes) {
        if (change.appended->a > event.a || change.committed) continue;
        const raft::Term term = index.server(event.node, event.seq).term_at({change.appended->a});
        if (term.value == change.appended->term)
            change.committed = event.time;
        else if (term != raft::Term{})
            change.has_lost = true;
    }
}

std::string fate_of(const MemberChange& change) {
    if (change.committed) return "by " + time_with_six_decimals(*change.committed);
    return change.has_lost ? "no, another entry was" : "";
}

// Returns the changes of members that were appended up to the time of the event `last`, with when
// each was first used and committed. Entries before the administrator's first request hold only the
// initial members, and are left out.
std::vector<MemberChange> changes_up_to(sim::Seq last, const sim::Trace& trace) {
    using enum kv::TraceKind;
    std::vector<MemberChange> changes;
    bool was_asked = false;
    explain::TraceIndex index(trace);
    for (const sim::Record& event : trace.records) {
        // One call may commit a change, break a rule, and only then report the new members.
        if (last == 0 || event.time > trace.records[last - 1].time) break;
        was_asked = was_asked || has_kind(event, requested);
        if (has_kind(event, committed) || has_kind(event, applied)) settle(changes, event, index);
        // In the three kinds of events below, `a` and `term` are the index and the term of an
        // entry. `configured` says that a server uses its members, and `members` that they are
        // committed.
        const auto has_same_entry = [&](const MemberChange& earlier) {
            return earlier.appended->a == event.a && earlier.appended->term == event.term;
        };
        const auto change = std::ranges::find_if(changes, has_same_entry);
        if (change == changes.end()) {
            if (has_kind(event, appended) &&
                raft::EntryKind{event.label} == raft::EntryKind::configuration)
                changes.push_back({&event, was_asked});
        } else if (has_kind(event, configured) && change->first_use.empty()) {
            // Only the first use counts. After a restart, a server with a bug may take other
            // members for the same entry.
            change->members = trace.text_of(event.seq);
            change->first_use = name_of(event.node) + " at " + time_with_six_decimals(event.time);
        } else if (has_kind(event, members)) {
            change->members = trace.text_of(event.seq);
            if (!change->committed) change->committed = event.time;
        }
    }
    std::erase_if(changes, [](const MemberChange& change) { return !change.was_asked; });
    return changes;
}

}  // namespace

// Returns a table in Markdown of the last few changes of members up to the event `last`, or "". It
// shows when each was appended, first used, and committed, because Rafts differ in when they use
// one.
std::string member_table(const RecordedRun& run, sim::Seq last) {
    // A trace that contradicts itself has no explanation, and can't be decoded.
    if (run.explanation.sentences.empty()) return {};
    const std::vector<MemberChange> changes = changes_up_to(last, run.trace);
    if (changes.empty()) return {};
    std::string table =
        "|Entry|Members|Appended by|First reported in use by|Committed|\n|---|---|---|---|---|\n";
    for (const MemberChange& change :
         std::span(changes).last(std::min(changes.size(), most_changes))) {
        const sim::Record& entry = *change.appended;
        table += fmt::format("|{} (term {})|{}|{} at {}|{}|{}|\n", entry.a, raft::Term{entry.term},
                             change.members.empty() ? "unknown" : markdown_escaped(change.members),
                             name_of(entry.node), time_with_six_decimals(entry.time),
                             change.first_use, fate_of(change));
    }
    return table;
}

// Shows which server ran which version before a failure.

std::string version_table(const RecordedRun& run, sim::Seq last) {
    struct Running {
        std::string_view version;
        std::string since;
    };
    std::map<NodeId, Running> servers;
    for (const sim::Record& event : std::span(run.trace.records).first(last)) {
        if (event.kind != sim::Kind::boot) continue;
        const std::string_view version = kv::version_in(run.trace.details_of(event.seq));
        if (version.empty() || servers[event.node].version == version) continue;
        const bool is_first_start = event.a == 1;
        servers[event.node] = {
            version, is_first_start ? "the beginning" : time_with_six_decimals(event.time)};
    }
    if (servers.empty()) return {};
    std::string table = "|Server|Version at the failure|Since|\n|---|---|---|\n";
    for (const auto& [server, running] : servers)
        table += fmt::format("|{}|{}|{}|\n", name_of(server), running.version, running.since);
    return table;
}

}  // namespace whitewater::scenarios
