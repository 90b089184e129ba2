// Shows the last changes of members before a failure, because Rafts differ in when they use one.
#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <span>
#include <vector>

#include "scenarios/explain/builder/trace_index.hpp"
#include "kv/store/trace_schema.hpp"
#include "scenarios/report/markdown/markdown.hpp"
#include "scenarios/report/markdown/sections.hpp"
#include "scenarios/explain/events/words.hpp"

namespace whitewater::scenarios {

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
void settle(std::vector<MemberChange>& changes, const sim::Record& event, kv::TraceIndex& index) {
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
    kv::TraceIndex index(trace);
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
        const auto change = std::find_if(changes.begin(), changes.end(), has_same_entry);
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

}  // namespace whitewater::scenarios
