// Formats the tables of a comparison: the fields of two events, and what two servers did.
#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "scenarios/host/text_lines.hpp"
#include "sim/base/text.hpp"
#include "tools/whitewater/traces/diff/comparison_text.hpp"

namespace whitewater::tools {

using explain::word_or_number;
using sim::Names;
using sim::Record;

namespace {

using NamedValue = std::pair<std::string, std::string>;  // name and value

// Returns the fields of an event as names and values, followed by the changes of state that it
// made. They form one column of the table that compares two runs. `seq` is 0 if this run lacks the
// event.
std::vector<NamedValue> fields_of(const ComparedRun& run, sim::Seq seq) {
    if (seq == 0) return {};
    const Record& record = run.at(seq);
    const Names& names = run.formatter.names();
    const Names::KindNames& kind = names.of(record.kind);
    const sim::Seq cause = record.cause;
    std::vector<NamedValue> fields = {
        {"event", std::to_string(seq)},
        {"time", time_with_six_decimals(record.time)},
        {"kind", word_or_number(&names.kinds(), static_cast<std::uint64_t>(record.kind))},
        {"in words", run.describe(seq)},
        {"cause", cause == 0 ? "-" : fmt::format("{}: {}", cause, run.describe(cause))},
    };
    if (record.node != nobody) fields.emplace_back("node", name_of(record.node));
    if (record.peer != nobody) fields.emplace_back("peer", name_of(record.peer));
    // The trace's schema names the columns that each kind of event uses. In such a column, 0 is a
    // real value. In any other, it only means unused.
    const auto column = [&](const Names::Column& meaning, std::uint64_t number) {
        if (meaning.is_named || number != 0)
            fields.emplace_back(printable(meaning.key), word_or_number(meaning.words, number));
    };
    column(kind.label, record.label);
    if (record.term != 0) fields.emplace_back("term", std::to_string(record.term));
    if (record.op != OperationId{})
        fields.emplace_back("op", fmt::format("0x{:x}", record.op.value));
    column(kind.a, record.a);
    column(kind.b, record.b);
    const std::string text = printable(run.trace.text_of(seq));
    // Skip a text that is empty, or that the row "in words" already shows.
    if (!run.describe(seq).contains(text)) fields.emplace_back("text", text);
    for (const sim::Fact& fact : run.trace.facts) {
        if (fact.seq != seq) continue;
        const explain::FactWords words = run.formatter.describe(fact);
        fields.emplace_back("sets " + words.field, words.before + " -> " + words.after);
    }
    return fields;
}

std::string value_in(const std::vector<NamedValue>& fields, const std::string& name) {
    for (const auto& [field_name, value] : fields)
        if (field_name == name) return value;
    return fields.empty() ? "" : "-";
}

std::string padded(const std::string& text, std::size_t width) {
    return text + std::string(width - std::min(width, count_characters(text)), ' ');
}

}  // namespace

// Returns the lines of a table that shows one event in the runs A and B, with a star before each
// field that differs. If the difference is in no field that the table shows, returns one line that
// says where to look.
std::vector<std::string> field_table(const ComparedRun& a, const ComparedRun& b,
                                     const analysis::Difference& difference) {
    constexpr std::size_t widest = 56;  // keeps a line below 140 characters
    const std::vector<NamedValue> in_a = fields_of(a, difference.a);
    const std::vector<NamedValue> in_b = fields_of(b, difference.b);
    std::vector<std::string> names;
    for (const auto* fields : {&in_a, &in_b})
        for (const auto& [name, value] : *fields)
            if (!std::ranges::contains(names, name)) names.push_back(name);
    std::size_t name_width = 0;
    std::size_t value_width = std::string_view("not in A").size();
    for (const std::string& name : names) {
        name_width = std::max(name_width, count_characters(name));
        value_width =
            std::max(value_width, std::min(widest, count_characters(value_in(in_a, name))));
    }
    std::vector<std::string> rows;
    rows.push_back(padded("", name_width + 4) +
                   padded(in_a.empty() ? "not in A" : "A", value_width) + "  " +
                   (in_b.empty() ? "not in B" : "B"));
    for (const std::string& name : names) {
        const std::string value_a = value_in(in_a, name);
        const std::string value_b = value_in(in_b, name);
        // An event's number shifts with every extra event before it, so it gets no star.
        const bool is_different = value_a != value_b && name != "event" && difference.is_in_both();
        rows.push_back((is_different ? "* " : "  ") + padded(name, name_width) + "  " +
                       padded(value_a, value_width));
        // If the value of A overflows its column, the value of B goes on the next line.
        if (count_characters(value_a) > value_width)
            rows.push_back(padded("", name_width + 4 + value_width));
        rows.back() += "  " + value_b;
    }
    const auto has_star = [](const std::string& row) { return row.starts_with('*'); };
    if (!difference.is_in_both() || std::ranges::any_of(rows, has_star)) return rows;
    return {fmt::format("{}; 'whitewater trace --to jsonl' shows how the events {} and {} differ",
                        a.describe(difference.a), difference.a, difference.b)};
}

// Formats what a server did in each run after the same input.

namespace {

// Describes the events that `input` caused at its own server in the same instant.
std::vector<std::string> actions_after(const ComparedRun& run, sim::Seq input) {
    std::vector<std::string> actions;
    const sim::Record& first = run.at(input);
    for (sim::Seq seq = input + 1; seq <= run.trace.records.size(); ++seq) {
        const sim::Record& event = run.at(seq);
        if (event.time != first.time) break;
        if (analysis::input_of(run.trace, seq) != input) continue;
        const std::vector<std::string> words = run.formatter.remarks(event);
        const bool has_words = event.kind == sim::Kind::send && !words.empty();
        actions.push_back(run.describe(seq) + (has_words ? ": " + printable(words.front()) : ""));
    }
    return actions;
}

// Describes the messages that arrived while the server was blocked in a sync, if `input` is the end
// of that sync. The server handles them only then.
std::vector<std::string> messages_that_waited(const ComparedRun& run, sim::Seq input) {
    std::vector<std::string> messages;
    const sim::Record& end = run.at(input);
    if (end.kind != sim::Kind::sync_done) return messages;
    for (sim::Seq seq = input - 1; seq > end.cause; --seq) {
        if (run.at(seq).node != end.node) continue;
        if (run.at(seq).kind != sim::Kind::deliver) break;
        messages.insert(messages.begin(), run.describe(seq));
    }
    return messages;
}

}  // namespace

// Returns the lines with which `whitewater diff` shows how a server reacted to the same input in
// the runs A and B: what it did in both, and what it did in only one. Returns none if it did the
// same.
// REQUIRES: `input` is an event that both runs have.
std::vector<std::string> call_table(const ComparedRun& a, const ComparedRun& b,
                                    const analysis::Difference& input) {
    std::vector<std::string> rows;
    const auto add = [&rows](const char* label, const std::vector<std::string>& lines) {
        for (const std::string& line : lines) rows.push_back(fmt::format("{:<11}{}", label, line));
    };
    add("  waiting", messages_that_waited(a, input.a));
    add("  input", {a.describe(input.a)});
    const std::vector<std::string> actions_a = actions_after(a, input.a);
    const std::vector<std::string> actions_b = actions_after(b, input.b);
    const std::vector<std::string> only_a = host::without_lines(actions_a, actions_b);
    const std::vector<std::string> only_b = host::without_lines(actions_b, actions_a);
    if (only_a.empty() && only_b.empty()) return {};
    add("  both", host::without_lines(actions_a, only_a));
    add("* only A", only_a);
    add("* only B", only_b);
    return rows;
}

}  // namespace whitewater::tools
