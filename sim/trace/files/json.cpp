// Writes a trace as JSON Lines.
//
// A name in the schema is used only if it is UTF-8, doesn't start with a digit or a sign, and
// doesn't occur earlier in its list. Otherwise the number is written. If the name of `a`, `b`, or
// the label would collide with another key, the key is `a`, `b`, or `label`.
#include "sim/trace/files/json.hpp"

#include <algorithm>

#include "sim/base/check.hpp"
#include "sim/trace/files/header.hpp"
#include "sim/trace/files/invariants.hpp"
#include "sim/trace/files/json_text.hpp"
#include "sim/trace/names.hpp"

namespace whitewater::sim {

namespace {

constexpr std::size_t piece_size = std::size_t{64} * 1024;

// Returns the first fact or text that belongs to event `seq` or a later one.
template <class Row>
auto first_from(const std::vector<Row>& rows, Seq seq) {
    return std::partition_point(rows.begin(), rows.end(),
                                [&](const Row& row) { return row.seq < seq; });
}

// Appends the lines of a trace in their order, from event `first` on.
class LineWriter {
  public:
    LineWriter(const Trace& trace, Seq first, std::string& out)
        : trace_(trace),
          names_(trace.schema),
          out_(out),
          fact_(first_from(trace.facts, first)),
          text_(first_from(trace.texts, first)) {}

    // Appends a line with the facts of event 0, the beginning of the run, if there are any.
    void beginning() {
        if (!has_fact_of(0)) return;
        out_ += "{\"seq\":0";
        facts_of(0);
        out_ += "}\n";
    }

    // Appends the next event, without a newline.
    void event(const Record& record) {
        out_ += "{\"seq\":";
        append_number(out_, record.seq);
        out_ += ",\"t\":";
        append_number(out_, static_cast<std::uint64_t>(record.time.us));
        number("cause", record.cause);
        address("node", record.node);
        key("kind");
        word_or_number(&names_.kinds(), static_cast<std::uint64_t>(record.kind));
        address("peer", record.peer);
        number("msg", record.msg);
        const Names::KindNames& names = names_.of(record.kind);
        column(names.label, record.label);
        number("term", record.term);
        if (record.op != OperationId{}) {
            key("op");
            append_hex(out_, record.op.value);
        }
        column(names.a, record.a);
        column(names.b, record.b);
        details(trace_.details_of(record.seq));
        if (text_ != trace_.texts.end() && text_->seq == record.seq)
            append_string(out_ += ",\"text\":", text_++->text);
        facts_of(record.seq);
        out_ += '}';
    }

  private:
    void key(std::string_view name) {
        out_ += ",\"";
        out_ += name;
        out_ += "\":";
    }
    void number(std::string_view name, std::uint64_t value) {
        if (value == 0) return;
        key(name);
        append_number(out_, value);
    }
    void address(std::string_view name, NodeId id) {
        if (id == nobody) return;
        key(name);
        append_name(id);
    }
    void append_name(NodeId id) {
        out_ += '"';
        out_ += name_of(id);
        out_ += '"';
    }
    void word_or_number(const WordList* words, std::uint64_t value) {
        const std::string_view word = words == nullptr ? std::string_view() : words->word(value);
        if (word.empty())
            append_number(out_, value);
        else
            append_string(out_, word);
    }
    // Writes a column that the schema names even if it is 0, so that queries can rely on it.
    void column(const Names::Column& column, std::uint64_t value) {
        if (!column.is_named && value == 0) return;
        out_ += ',';
        append_string(out_, column.key);
        out_ += ':';
        word_or_number(column.words, value);
    }
    void details(Details all) {
        for (auto at = all.begin(); at != all.end();) {
            const Names::DetailNames& names = names_.of(at->key);
            const std::span<const Detail> values = all.with(at->key);
            append_string(out_ += ',', names.key);
            out_ += ':';
            if (names.type == DetailType::flag)
                out_ += at->value != 0 ? "true" : "false";
            else if (names.type == DetailType::node)
                append_name({static_cast<std::uint32_t>(at->value)});
            else if (names.type == DetailType::nodes || names.type == DetailType::groups)
                addresses(values, names.type);
            else
                word_or_number(names.words, at->value);
            at += static_cast<std::ptrdiff_t>(values.size());
        }
    }
    void addresses(std::span<const Detail> values, DetailType type) {
        out_ += type == DetailType::groups ? "[[" : "[";
        for (const Detail& each : values) {
            if (each.value == 0) {
                out_ += &each == &values.back() ? "]" : "],[";
                continue;
            }
            if (out_.back() != '[') out_ += ',';
            append_name({static_cast<std::uint32_t>(each.value)});
        }
        out_ += ']';
    }
    bool has_fact_of(Seq seq) const { return fact_ != trace_.facts.end() && fact_->seq == seq; }

    void facts_of(Seq seq) {
        if (!has_fact_of(seq)) return;
        out_ += ",\"set\":[";
        append_fact(*fact_++);
        while (has_fact_of(seq)) {
            out_ += ',';
            append_fact(*fact_++);
        }
        out_ += ']';
    }
    void append_fact(const Fact& fact) {
        const WordList* const words = names_.values_of_field(fact.field);
        out_ += '[';
        append_name(fact.entity);
        out_ += ',';
        word_or_number(&names_.fields(), fact.field);
        out_ += ',';
        word_or_number(words, fact.before);
        out_ += ',';
        word_or_number(words, fact.after);
        out_ += ']';
    }

    const Trace& trace_;
    Names names_;
    std::string& out_;
    std::vector<Fact>::const_iterator fact_;           // the next one
    std::vector<Trace::TextOf>::const_iterator text_;  // the next one
};

}  // namespace

void write_jsonl(const Trace& trace, const TextOut& out) {
    const auto broken = violated_invariant(trace);
    CHECK(!broken, "{}", *broken);
    std::string piece = header_json(trace);
    piece += '\n';
    LineWriter lines(trace, 0, piece);
    lines.beginning();
    for (const Record& record : trace.records) {
        lines.event(record);
        piece += '\n';
        if (piece.size() >= piece_size) {
            out(piece);
            piece.clear();
        }
    }
    if (!piece.empty()) out(piece);
}

std::string to_jsonl(const Trace& trace) {
    std::string text;
    write_jsonl(trace, [&](std::string_view piece) { text += piece; });
    return text;
}

std::string event_json(const Trace& trace, Seq seq) {
    CHECK(seq >= 1 && seq <= trace.records.size(), "there is no event {}", seq);
    std::string line;
    LineWriter(trace, seq, line).event(trace.records[seq - 1]);
    return line;
}

}  // namespace whitewater::sim
