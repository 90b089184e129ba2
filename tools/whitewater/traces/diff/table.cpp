// Formats the tables of a comparison.
#include "tools/whitewater/traces/diff/table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "sim/base/printable.hpp"
#include "sim/base/utf8.hpp"
#include "sim/trace/names.hpp"
#include "tools/whitewater/support/text_lines.hpp"

namespace whitewater::tools {

using sim::Names;
using sim::Record;
using sim::Seq;

namespace {

using NamedValue = std::pair<std::string, std::string>;  // name and value

// Returns the number and description of another event.
std::string reference(const Side& side, Seq seq) {
    if (seq == 0) return "-";
    return fmt::format("{}: {}", seq, side.formatter.describe(side.trace.records[seq - 1]));
}

std::vector<NamedValue> fields_of(const Side& side) {
    if (side.seq == 0) return {};
    const Record& record = side.trace.records[side.seq - 1];
    const Names names(side.trace.schema);
    const Names::KindNames& kind = names.of(record.kind);
    std::vector<NamedValue> fields;
    fields.emplace_back("event", std::to_string(record.seq));
    fields.emplace_back("time", full_time(record.time));
    fields.emplace_back("kind",
                        word_or_number(&names.kinds(), static_cast<std::uint64_t>(record.kind)));
    fields.emplace_back("in words", side.formatter.describe(record));
    fields.emplace_back("cause", reference(side, record.cause));
    if (record.node != nobody) fields.emplace_back("node", name_of(record.node));
    if (record.peer != nobody) fields.emplace_back("peer", name_of(record.peer));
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
    const auto first =
        std::partition_point(side.trace.facts.begin(), side.trace.facts.end(),
                             [&](const sim::Fact& fact) { return fact.seq < record.seq; });
    for (auto fact = first; fact != side.trace.facts.end() && fact->seq == record.seq; ++fact)
        fields.emplace_back(fmt::format("sets {} {}", name_of(fact->entity),
                                        word_or_number(&names.fields(), fact->field)),
                            word_or_number(names.values_of_field(fact->field), fact->before) +
                                " -> " +
                                word_or_number(names.values_of_field(fact->field), fact->after));
    return fields;
}

std::string value_in(const std::vector<NamedValue>& fields, const std::string& name) {
    for (const auto& [each, value] : fields)
        if (each == name) return value;
    return fields.empty() ? "" : "-";
}

std::string padded(const std::string& text, std::size_t width) {
    return text + std::string(width - std::min(width, count_characters(text)), ' ');
}

}  // namespace

std::vector<std::string> field_table(const Side& a, const Side& b) {
    constexpr std::size_t widest = 56;  // keeps a line below 140 characters
    const std::vector<NamedValue> in_a = fields_of(a);
    const std::vector<NamedValue> in_b = fields_of(b);
    std::vector<std::string> names;
    for (const auto* fields : {&in_a, &in_b})
        for (const auto& [name, value] : *fields)
            if (std::find(names.begin(), names.end(), name) == names.end()) names.push_back(name);
    std::size_t name_width = 0;
    std::size_t value_width = std::string_view("not in A").size();
    for (const std::string& name : names) {
        name_width = std::max(name_width, count_characters(name));
        value_width =
            std::max(value_width, std::min(widest, count_characters(value_in(in_a, name))));
    }
    std::vector<std::string> rows;
    rows.push_back(padded("", name_width + 4) + padded(a.seq == 0 ? "not in A" : "A", value_width) +
                   "  " + (b.seq == 0 ? "not in B" : "B"));
    for (const std::string& name : names) {
        const std::string value_a = value_in(in_a, name);
        const std::string value_b = value_in(in_b, name);
        const bool is_different = value_a != value_b && name != "event" && a.seq != 0 && b.seq != 0;
        rows.push_back((is_different ? "* " : "  ") + padded(name, name_width) + "  " +
                       padded(value_a, value_width));
        if (count_characters(value_a) > value_width)
            rows.push_back(padded("", name_width + 4 + value_width));
        rows.back() += "  " + value_b;
    }
    return rows;
}

std::vector<std::string> Tally::rows() const {
    std::vector<std::string> rows;
    rows.push_back(fmt::format("{:<8} {:>9} {:>9} {:>9} {:>14}", "", "only in A", "only in B",
                               "changed", "different time"));
    for (const auto& [place, counts] : counts_)
        rows.push_back(fmt::format("{:<8} {:>9} {:>9} {:>9} {:>14}",
                                   place == nobody ? "scenario" : name_of(place),
                                   counts[static_cast<std::size_t>(Difference::Kind::only_a)],
                                   counts[static_cast<std::size_t>(Difference::Kind::only_b)],
                                   counts[static_cast<std::size_t>(Difference::Kind::changed)],
                                   counts[static_cast<std::size_t>(Difference::Kind::moved)]));
    return rows;
}

}  // namespace whitewater::tools
