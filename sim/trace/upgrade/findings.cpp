// Rebuilds the findings of an old trace from the texts of its violations and its verdict. Those
// texts don't name the variant, so a finding's ID is only the name of its check.
#include <algorithm>
#include <charconv>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/trace/names.hpp"
#include "sim/trace/upgrade/script.hpp"
#include "sim/trace/upgrade/upgrade.hpp"

namespace whitewater::sim {

namespace {

// The numbers of these kinds of events, copied from kv/store/trace_schema.hpp.
constexpr Kind result_kind{81};
constexpr Kind violation_kind{85};

// The names of the checks in trace format 3, in the order in which format 4 numbers them.
const std::vector<std::string> checks = {"election_safety",
                                         "leader_append_only",
                                         "log_matching",
                                         "leader_completeness",
                                         "state_machine_safety",
                                         "durability",
                                         "exactly_once",
                                         "linearizability",
                                         "persisted_before_sent",
                                         "quorum_recount",
                                         "counts_votes_sent",
                                         "match_is_acknowledged",
                                         "commits_own_term_only",
                                         "leader_commits_first",
                                         "commit_within_log",
                                         "apply_within_commit",
                                         "acknowledged_before_durable",
                                         "contiguous_log",
                                         "removes_only_conflicts",
                                         "keeps_committed",
                                         "durable_state_recovered",
                                         "monotonic_term",
                                         "monotonic_commit",
                                         "monotonic_match",
                                         "vote_once_per_term",
                                         "overlapping_quorums",
                                         "one_change_at_a_time",
                                         "latest_configuration",
                                         "exclusive_lease"};

// Removes the text up to the first ": ", and returns it.
std::string take_part(std::string_view& text) {
    const std::string_view part = text.substr(0, text.find(": "));
    text.remove_prefix(std::min(part.size() + 2, text.size()));
    return std::string(part);
}

// Reads an entry written as index^term, such as "7^3". Returns nullopt for any other word.
std::optional<TraceFinding::Entry> entry_in(std::string_view word) {
    TraceFinding::Entry entry;
    const char* end = word.data() + word.size();
    const auto index = std::from_chars(word.data(), end, entry.index);
    if (index.ec != std::errc{} || index.ptr == end || *index.ptr != '^') return std::nullopt;
    if (std::from_chars(index.ptr + 1, end, entry.term).ec != std::errc{}) return std::nullopt;
    return entry;
}

template <class Item>
void add_once(std::vector<Item>& items, Item item) {
    if (!std::ranges::contains(items, item)) items.push_back(item);
}

// Reads the servers and entries that the sentence names, in their order.
void read_involved(TraceFinding& finding) {
    for (const std::string_view word : parts_between(finding.sentence, " ,.:;'()")) {
        const NodeId id = address_named(word).value_or(nobody);
        if (is_node(id)) add_once(finding.servers, id);
        if (const auto entry = entry_in(word)) add_once(finding.entries, *entry);
    }
}

// Reads "election_safety: n5 became leader".
TraceFinding finding_in(std::string verdict, std::string_view text) {
    TraceFinding finding{.verdict = std::move(verdict), .name = take_part(text)};
    finding.sentence = text;
    finding.id = finding.name;
    if (finding.id.starts_with("audit:")) finding.id[5] = '_';
    finding.id = finding.id.substr(0, finding.id.find(':'));
    std::ranges::replace(finding.id, ' ', '_');
    if (finding.verdict == "safety") read_involved(finding);
    finding.message = stop_message_in(finding);
    return finding;
}

void locate_finding_at(const Record& event, TraceFinding& finding) {
    finding.at = event.time;
    finding.event = event.seq;
}

// Adds a finding for each `violation` event. The event before it is the one that broke the check.
void read_violations(Trace& trace) {
    std::vector<std::uint64_t> counts(checks.size());
    const Record* found_at = nullptr;  // the latest event that is no violation
    for (Record& event : trace.records) {
        if (event.kind != violation_kind) {
            found_at = &event;
            continue;
        }
        TraceFinding finding = finding_in("safety", trace.text_of(event.seq));
        const std::optional<std::uint64_t> check = position_in(checks, finding.name);
        if (!check) continue;
        // The event names its finding by the check, and the number among those of that check.
        event.label = static_cast<std::uint8_t>(*check);
        event.a = ++counts[event.label];
        locate_finding_at(found_at == nullptr ? event : *found_at, finding);
        finding.events = {finding.event};
        trace.findings.push_back(std::move(finding));
    }
}

// Finds the event of the answer that isn't linearizable. The finding's sentence begins with that
// client's name, and the first time in it is that of the answer.
void find_wrong_answer(const Trace& trace, TraceFinding& finding) {
    for (const Record& event : trace.records) {
        if (event.kind != result_kind || !finding.sentence.starts_with(name_of(event.node) + "'s "))
            continue;
        const std::size_t time = finding.sentence.find(" at " + to_text(event.time));
        if (time == std::string::npos) continue;
        if (finding.event != 0 && time > finding.sentence.find(" at " + to_text(finding.at)))
            continue;
        locate_finding_at(event, finding);
        finding.events = {event.seq};
        finding.operations = {event.op};
    }
}

// Returns the scenario's line with the step that the finding's sentence quotes; 0 if there is none.
std::uint64_t line_of(const Trace& trace, const TraceFinding& finding) {
    if (finding.name == "recovery" || finding.name == "limit") return 0;
    std::uint64_t line = 0;
    for (const Trace::TextOf& event_text : trace.texts) {
        const Record& event = trace.records[event_text.seq - 1];
        if (event.kind == step_event &&
            finding.sentence.contains("'" + std::string(event_text.text) + "'"))
            line = event.a;
    }
    return line;
}

// Rebuilds a finding from an old verdict's text, such as "expectation: expect: the sentence", and
// puts it first, because it decided the run. If a violation has already given it, it only moves.
void read_verdict(Trace& trace) {
    std::string_view text = trace.verdict;
    std::string verdict = take_part(text);
    if (!text.contains(": ")) return;
    TraceFinding finding = finding_in(std::move(verdict), text);
    std::vector<TraceFinding>& findings = trace.findings;
    const auto same = std::ranges::find_if(findings, [&finding](const TraceFinding& known) {
        return known.name == finding.name && known.sentence == finding.sentence;
    });
    if (same != findings.end()) {
        std::rotate(findings.begin(), same, same + 1);
        return;
    }
    if (finding.verdict == "not linearizable") find_wrong_answer(trace, finding);
    // The text names no event, so use the one with which the run ended. A vacuous run has no event
    // to blame.
    if (finding.event == 0 && finding.verdict != "vacuous" && !trace.records.empty())
        locate_finding_at(trace.records.back(), finding);
    finding.line = line_of(trace, finding);
    findings.insert(findings.begin(), std::move(finding));
}

}  // namespace

std::string stop_message_in(const TraceFinding& finding) {
    const std::string& name = finding.name;
    if (name != "exit" && name != "failure" && name != "exception" &&
        finding.id != "adapter.receiver")
        return {};
    std::string_view text = finding.sentence;
    text = text.substr(0, text.find('\n'));
    for (const char* start : {"at ", name == "exit" ? "'" : "n"})
        if (text.starts_with(start) && text.contains(": ")) take_part(text);
    return text == finding.sentence ? "" : std::string(text);
}

void upgrade_findings(Trace& trace) {
    for (Schema::KindRow& row : trace.schema.kinds) {
        if (row.kind != violation_kind || row.name != "violation") continue;
        row.label = "check";
        row.a = "ordinal";
        trace.schema.labels.push_back({"check", checks});
        read_violations(trace);
    }
    read_verdict(trace);
}

}  // namespace whitewater::sim
