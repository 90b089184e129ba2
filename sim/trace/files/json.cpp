// Writes and reads traces as JSON Lines.
#include "sim/trace/files/json.hpp"

#include <algorithm>
#include <array>
#include <tuple>

#include "sim/base/check.hpp"
#include "sim/base/text.hpp"
#include "sim/trace/files/header.hpp"
#include "sim/trace/files/invariants.hpp"
#include "sim/trace/files/json_line.hpp"
#include "sim/trace/files/json_text.hpp"
#include "sim/trace/files/parts.hpp"
#include "sim/trace/names.hpp"
#include "sim/trace/upgrade/upgrade.hpp"

namespace whitewater::sim {

// Writes a trace as JSON Lines.
//
// A name in the schema is used only if it is UTF-8, doesn't start with a digit or a sign, and
// doesn't occur earlier in its list. Otherwise the number is written. If the name of `a`, `b`, or
// the label would collide with another key, the key is `a`, `b`, or `label`.

namespace {

constexpr std::size_t piece_size = std::size_t{64} * 1024;

// Appends the lines of a trace in their order.
class LineWriter {
  public:
    LineWriter(const Trace& trace, std::string& out)
        : trace_(trace), names_(trace.schema), out_(out) {}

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
    // The next fact and the next text.
    std::vector<Fact>::const_iterator fact_ = trace_.facts.begin();
    std::vector<Trace::TextOf>::const_iterator text_ = trace_.texts.begin();
};

}  // namespace

void write_jsonl(const Trace& trace, const TextOut& out) {
    const auto broken = violated_invariant(trace);
    CHECK(!broken, "{}", *broken);
    std::string piece = header_json(trace);
    piece += '\n';
    LineWriter lines(trace, piece);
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

// Reads a trace from JSON Lines.

namespace {

using Problem = std::string;  // what is wrong with a line, or empty

// Reads a number, or a word that stands for one.
std::optional<std::uint64_t> value_in(const JsonValue& json, const WordList* words) {
    if (words != nullptr && json.type == JsonValue::Type::text) {
        if (const auto number = words->number(json.text)) return number;
    }
    return number_in(json);
}

// Returns the beginning of an invalid value, for an error message.
std::string shown(const JsonValue& json) {
    constexpr std::size_t enough = 40;
    if (json.type == JsonValue::Type::list) return "a list";
    if (json.type == JsonValue::Type::object) return "an object";
    const std::string text = nlohmann::json::parse(json.source).dump(-1, ' ', true);
    return text.size() <= enough ? text : text.substr(0, enough) + "...";
}

// Turns parsed lines into the events, texts and facts of a trace.
class LineReader {
  public:
    explicit LineReader(Trace& trace) : trace_(trace), names_(trace.schema) {}

    Problem read(const JsonValue& line) {
        if (line.type != JsonValue::Type::object) return "an event is an object: {\"seq\":...}";
        const JsonValue* const seq = line.find("seq");
        const Seq next = trace_.records.size() + 1;
        const std::optional<Seq> number = seq == nullptr ? std::nullopt : number_in(*seq);
        if (number == Seq{0} && next == 1) return beginning(line);
        if (number != next)
            return fmt::format(
                "expected event {} here: a line is missing, repeated, or out of order", next);
        return event(line, next);
    }

  private:
    Problem beginning(const JsonValue& line) {
        const JsonValue* const set = line.find("set");
        if (set == nullptr || line.size != 2) return "event 0 has facts only";
        return facts(*set, 0);
    }

    Problem event(const JsonValue& line, Seq seq) {
        const JsonValue* const kind_found = line.find("kind");
        if (kind_found == nullptr) return "the event has no \"kind\"";
        const auto kind = value_in(*kind_found, &names_.kinds());
        if (!kind || *kind > 255)
            return fmt::format("{} is not a kind of the schema", shown(*kind_found));
        Record record;
        record.kind = static_cast<Kind>(*kind);
        details_.clear();
        for (const JsonValue& member : line)
            if (!read_member(record, member, line))
                return fmt::format("\"{}\" cannot be {} in an event of kind {}", member.key,
                                   shown(member), shown(*kind_found));
        trace_.records.push_back(record);
        trace_.add_details(seq, details_.view());
        if (const JsonValue* const text = line.find("text")) {
            const auto string = string_in(*text);
            if (!string) return "\"text\" is not a string";
            trace_.add_text(seq, *string);
        }
        const JsonValue* const set = line.find("set");
        return set == nullptr ? Problem() : facts(*set, seq);
    }

    // Returns false if the detail can't have this value.
    bool add_detail(DetailKey key, const JsonValue& value) {
        const Names::DetailNames& names = names_.of(key);
        std::optional<std::uint64_t> number;
        switch (names.type) {
            case DetailType::nodes:
                return add_addresses(key, value);
            case DetailType::groups:
                for (const JsonValue& group : value) {
                    if (!add_addresses(key, group)) return false;
                    details_.add(key, nobody.value);
                }
                return value.type == JsonValue::Type::list;
            case DetailType::flag:
                if (value.type == JsonValue::Type::yes) number = 1;
                if (value.type == JsonValue::Type::no) number = 0;
                break;
            case DetailType::node:
                if (const auto address = address_named(value.text)) number = address->value;
                break;
            case DetailType::number:
            case DetailType::word:
                number = value_in(value, names.words);
        }
        if (number) details_.add(key, *number);
        return number.has_value();
    }

    bool add_addresses(DetailKey key, const JsonValue& list) {
        for (const JsonValue& name : list) {
            const NodeId address = address_named(name.text).value_or(nobody);
            if (address == nobody) return false;
            details_.add(key, address.value);
        }
        return list.type == JsonValue::Type::list;
    }

    // Sets the field, or adds the detail, that a member of `line` stands for. Returns false if
    // there is none, or if it can't have this value. If a key occurs twice, the last one counts.
    bool read_member(Record& record, const JsonValue& value, const JsonValue& line) {
        const std::string_view key = value.key;
        if (key == "kind" || key == "text" || key == "set") return true;  // read by event()
        if (key == "node") return set_address(record.node, value);
        if (key == "peer") return set_address(record.peer, value);
        const Names::KindNames& names = names_.of(record.kind);
        if (key == "seq") return set_number(record.seq, value);
        if (key == "t") return set_number(record.time.us, value);
        if (key == "cause") return set_number(record.cause, value);
        if (key == "msg") return set_number(record.msg, value);
        if (key == "term") return set_number(record.term, value);
        if (key == "op") return set_number(record.op.value, value);
        if (key == names.a.key) return set_number(record.a, value, names.a.words);
        if (key == names.b.key) return set_number(record.b, value, names.b.words);
        if (key == names.label.key) return set_number(record.label, value, names.label.words);
        const std::optional<std::uint64_t> detail = names_.details().number(key);
        if (!detail || !names.may_have(static_cast<DetailKey>(*detail))) return false;
        return line.find(key) != &value || add_detail(static_cast<DetailKey>(*detail), value);
    }

    static bool set_address(NodeId& id, const JsonValue& value) {
        const std::optional<NodeId> address = address_named(value.text);
        if (address) id = *address;
        return address.has_value();
    }

    // Returns false if the value is no number, or too large for the field.
    template <class Number>
    static bool set_number(Number& field, const JsonValue& value, const WordList* words = nullptr) {
        const std::optional<std::uint64_t> number = value_in(value, words);
        if (number) field = static_cast<Number>(*number);
        return number == static_cast<std::uint64_t>(field);
    }

    Problem facts(const JsonValue& set, Seq seq) {
        constexpr const char* form = "\"set\" is a list of [\"n1\",\"field\",before,after]";
        if (set.type != JsonValue::Type::list) return form;
        for (const JsonValue& fact : set) {
            if (fact.type != JsonValue::Type::list || fact.size != 4) return form;
            std::array<const JsonValue*, 4> item{};
            for (std::size_t i = 0; const JsonValue& part : fact) item[i++] = &part;
            const auto entity = address_named(item[0]->text);
            const auto field = value_in(*item[1], &names_.fields());
            if (!entity) return fmt::format("{} is not a node or client", shown(*item[0]));
            if (!field || *field > 255)
                return fmt::format("{} is not a field of the schema", shown(*item[1]));
            const auto number = static_cast<std::uint8_t>(*field);
            const WordList* const words = names_.values_of_field(number);
            const auto before = value_in(*item[2], words);
            const auto after = value_in(*item[3], words);
            if (!before || !after)
                return fmt::format("{} cannot be {}", shown(*item[1]),
                                   shown(*item[before ? 3 : 2]));
            trace_.facts.push_back({seq, *entity, number, *before, *after});
        }
        return {};
    }

    Trace& trace_;
    Names names_;
    DetailList details_;  // of the current line
};

}  // namespace

Result<Trace> from_jsonl(std::string_view text, const std::string& file) {
    std::string_view rest = without_byte_order_mark(text);
    int line_number = 0;
    // Skips blank lines, and returns an empty line at the end of the text.
    const auto next_line = [&] {
        const std::string_view blank = rest.substr(0, rest.size() - trimmed_left(rest).size());
        rest.remove_prefix(blank.size());
        if (!rest.empty()) line_number += 1 + static_cast<int>(std::ranges::count(blank, '\n'));
        return take_line(rest);
    };
    const auto is_cut_off = [&] { return rest.empty() && !text.ends_with('\n'); };
    const auto error = [&](std::string message) {
        return Diagnostic{Place{file, line_number, 0, 1}, std::move(message), {}};
    };
    const std::string_view first = next_line();
    if (first.empty()) return error("the file is empty");
    Result<TraceHeader> header = read_header(first, Place{file, 1, 0, 1});
    if (!header) {
        if (is_cut_off() && first.size() <= longest_trace_line &&
            first.starts_with("{\"format\":\"whitewater-trace\""))
            return error("the trace is cut off in the middle of its header");
        return header.errors();
    }
    Trace trace = std::move(header->trace);
    constexpr std::size_t shortest_line = 20;
    trace.records.reserve(std::min<std::size_t>(header->events, text.size() / shortest_line));
    JsonLine parser;
    LineReader reader(trace);
    for (std::string_view line = next_line(); !line.empty(); line = next_line()) {
        if (line.size() > longest_trace_line) return error(beyond_trace_limit("64 MiB in a line"));
        const JsonValue* const json = parser.parse(line);
        if (json == nullptr)
            return error(is_cut_off() ? "the trace is cut off in the middle of this line"
                                      : "this line is not JSON");
        if (Problem problem = reader.read(*json); !problem.empty()) return error(problem);
    }
    const TraceHeader& claims = *header;
    for (const auto& [what, claimed, found] :
         {std::tuple("events", claims.events, trace.records.size()),
          std::tuple("facts", claims.facts, trace.facts.size()),
          std::tuple("texts", claims.texts, trace.texts.size())})
        if (claimed != found)
            return error(
                fmt::format("the header says {} {}, but the file ends after {}: it is cut off",
                            claimed, what, found));
    if (const auto broken = violated_in_part(trace, {})) return about(file, *broken);
    if (claims.format < trace_format_version) upgrade(trace);
    return trace;
}

}  // namespace whitewater::sim
