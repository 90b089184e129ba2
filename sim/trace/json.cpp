// Writes a trace as JSON Lines.
//
// A name in the schema is used only if it is UTF-8, doesn't start with a digit or a sign, and
// doesn't occur earlier in its list. Otherwise the number is written. If the name of `a`, `b`, or
// the label would collide with another key, the key is `a`, `b`, or `label`.
#include "sim/trace/json.hpp"

#include <algorithm>

#include "sim/base/check.hpp"
#include "sim/trace/header.hpp"
#include "sim/trace/invariants.hpp"
#include "sim/trace/json_text.hpp"
#include "sim/trace/names.hpp"

namespace whitewater::sim {

namespace {

constexpr std::size_t piece_size = std::size_t{64} * 1024;

// Appends the lines of a trace.
class LineWriter {
  public:
    LineWriter(const Trace& trace, std::string& out)
        : trace_(trace), names_(trace.schema), out_(out) {}

    // Appends the facts of event 0, the beginning of the run, if there are any.
    void beginning(std::size_t& fact) {
        if (fact == trace_.facts.size() || trace_.facts[fact].seq != 0) return;
        out_ += "{\"seq\":0";
        facts_of(0, fact);
        out_ += '}';
    }

    // Appends one event. Advances `fact` and `text` past the facts and the text of the event.
    void event(const Record& record, std::size_t& fact, std::size_t& text) {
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
        text_of(record.seq, text);
        facts_of(record.seq, fact);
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
    void text_of(Seq seq, std::size_t& text) {
        if (text == trace_.texts.size() || trace_.texts[text].seq != seq) return;
        key("text");
        append_string(out_, trace_.texts[text++].text);
    }
    void facts_of(Seq seq, std::size_t& fact) {
        const std::vector<Fact>& facts = trace_.facts;
        if (fact == facts.size() || facts[fact].seq != seq) return;
        out_ += ",\"set\":";
        char separator = '[';
        for (; fact < facts.size() && facts[fact].seq == seq; ++fact) {
            out_ += separator;
            append_fact(facts[fact]);
            separator = ',';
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
};

// Returns the position of the first fact or text that belongs to event `seq` or a later one.
template <class Row>
std::size_t first_from(const std::vector<Row>& rows, Seq seq) {
    const auto found = std::partition_point(rows.begin(), rows.end(),
                                            [&](const Row& row) { return row.seq < seq; });
    return static_cast<std::size_t>(found - rows.begin());
}

}  // namespace

void write_jsonl(const Trace& trace, const TextOut& out) {
    const auto broken = violated_invariant(trace);
    CHECK(!broken, "{}", *broken);
    std::string piece = header_json(trace);
    piece += '\n';
    LineWriter lines(trace, piece);
    std::size_t fact = 0;
    std::size_t text = 0;
    if (!trace.facts.empty() && trace.facts.front().seq == 0) {
        lines.beginning(fact);
        piece += '\n';
    }
    for (const Record& record : trace.records) {
        lines.event(record, fact, text);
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
    std::size_t fact = first_from(trace.facts, seq);
    std::size_t text = first_from(trace.texts, seq);
    LineWriter(trace, line).event(trace.records[seq - 1], fact, text);
    return line;
}

}  // namespace whitewater::sim
