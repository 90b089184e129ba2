// Reads JSON Lines, the format of Whitewater itself.
#include <fmt/format.h>

#include <array>
#include <utility>

#include "tools/importers/histories/formats.hpp"
#include "tools/importers/histories/parse_data.hpp"
#include "tools/importers/histories/records.hpp"

namespace whitewater::linearizability {
namespace {

using Problem = std::optional<Diagnostic>;

// Reads lines such as {"t":12,"p":3,"e":"invoke","id":7,"f":"put","k":"k0","v":"v41"}
class JsonLines {
  public:
    JsonLines(LogBuilder& builder, HistoryConventions& dialect)
        : builder_(builder),
          store_(*builder.log().store),
          records_(builder, dialect),
          is_ours_(dialect.renamings.empty()) {}

    Problem take(std::string_view line, int number, std::string_view text) {
        if (is_ours_ && read_plain_event(line, number, store_, event_) &&
            !has_flag(event_.other_fields))
            return add(event_);
        DataParser parser(line, Syntax::json, store_, number);
        Datum object;
        const bool is_there = parser.next(object);
        Datum other;
        const bool is_only_one = !parser.next(other);
        if (!is_there && is_unfinished_line(line, text))
            return error_unless_cut_off(parser, builder_);
        if (Problem problem = parser.error(builder_.log().file)) return problem;
        if (!is_there) return builder_.wrong(number, "each line should be one JSON object");
        if (object.kind != Datum::Kind::map || !is_only_one)
            return builder_.wrong(object.kind != Datum::Kind::map ? object : other,
                                  "each line should be one JSON object");
        return take(object);
    }

    Problem take(const Datum& object) {
        const Datum* meta = object.field("meta");
        const bool is_header =
            meta != nullptr && object.field("e") == nullptr && object.items.size() <= 4;
        if (is_header) return take_meta(object, *meta);
        // The reader of records knows "E", too, and more names for the other fields.
        if (!std::exchange(has_event_, true) && object.find("e") == nullptr) is_ours_ = false;
        return is_ours_ && !has_flag(object.items) ? take_event(object) : records_.take(object);
    }

  private:
    // Returns true if the fields, as names and values in turn, say whether the key exists. Only the
    // reader of records knows such a flag.
    static bool has_flag(std::span<const Datum> fields) {
        for (std::size_t i = 0; i < fields.size(); i += 2)
            if (is_same_word(fields[i].text, "found") || is_same_word(fields[i].text, "exists"))
                return true;
        return false;
    }

    // Reads the header. If several files have one, they must agree.
    Problem take_meta(const Datum& object, const Datum& meta) {
        if (has_event_) return builder_.wrong(meta, "the header should be the first line");
        if (has_header_) return builder_.wrong(meta, "there already is a header");
        if (object.items.size() > 2)
            return builder_.wrong(object, "a header should have no field except \"meta\"");
        if (meta.kind != Datum::Kind::map)
            return builder_.wrong(meta, "\"meta\" should be an object with \"model\" and \"init\"");
        has_header_ = true;
        Log& log = builder_.log();
        for (std::size_t i = 0; i < meta.items.size(); i += 2) {
            const std::string_view name = meta.items[i].text;
            if (is_same_word(name, "model") || is_same_word(name, "init")) continue;
            builder_.ignore({Ignored::Kind::field, name,
                             meta.field("init") == nullptr ? Doubt::of_violation : Doubt::none,
                             "may be the initial value, which belongs in \"init\""},
                            meta.line);
        }
        if (const Datum* model = meta.field("model")) {
            if (model->kind != Datum::Kind::text)
                return builder_.wrong(*model, "\"model\" should be the name of a model");
            if (!log.model.empty() && !is_same_word(log.model, model->text))
                return builder_.wrong(*model, "an earlier file has the model " + log.model);
            log.model = in_lower_case(model->text);
        }
        if (const Datum* initial = meta.field("init")) {
            if (log.initial && to_text(*log.initial) != to_text(*initial))
                return builder_.wrong(*initial,
                                      "an earlier file starts with " + to_text(*log.initial));
            log.initial = *initial;
        }
        return std::nullopt;
    }

    Problem take_event(const Datum& object) {
        LoggedEvent event;
        event.line = object.line;
        event.column = object.column;
        const Datum* type = object.field("e");
        if (type == nullptr) return builder_.wrong(object, "an event needs an \"e\"");
        const auto known = event_type(type->text);
        if (!known)
            return builder_.wrong(
                *type, fmt::format("{} should be invoke, ok, fail, or info", to_text(*type)));
        event.type = *known;
        const Datum* process = object.field("p");
        const auto ordinal =
            process != nullptr ? builder_.number_of_process(*process) : std::nullopt;
        if (!ordinal)
            return builder_.wrong(process == nullptr ? object : *process,
                                  "\"p\" should be the number or the name of the process");
        event.process = *ordinal;
        if (Problem problem = take_names(object, event)) return problem;
        if (const Datum* value = object.field("v")) {
            event.value = *value;
            event.has_value = true;
        }
        for (std::size_t i = 0; i < object.items.size(); i += 2)
            if (const std::string name = in_lower_case(object.items[i].text);
                !is_field_of_events(name) || object.field(name) != &object.items[i + 1])
                event.other_fields.insert(event.other_fields.end(),
                                          {object.items[i], object.items[i + 1]});
        return take_rest(object, event);
    }

    // Reads the operation's ID, its name, and its key. Each is a text, a number, or {"hex":"ff"},
    // which stands for bytes that are not UTF-8.
    Problem take_names(const Datum& object, LoggedEvent& event) {
        const std::array<std::pair<const char*, std::string_view*>, 3> names = {
            {{"id", &event.id}, {"f", &event.f}, {"k", &event.key}}};
        for (const auto& [field, name] : names) {
            const Datum* datum = object.field(field);
            if (datum == nullptr) continue;
            const bool is_hex = datum->items.size() == 2 && datum->find("hex") != nullptr;
            const bool is_name = datum->is_word() || datum->kind == Datum::Kind::integer || is_hex;
            if (!is_name)
                return builder_.wrong(*datum,
                                      fmt::format("\"{}\" should be a text or a number", field));
            *name = datum->is_word() ? datum->text : store_.keep(text_of(*datum));
        }
        event.f = store_.keyword(event.f);
        if (const Datum* key = object.field("k")) event.take_key(*key, store_);
        return std::nullopt;
    }

    Problem take_rest(const Datum& object, LoggedEvent& event) {
        const Datum* time = object.field("t");
        if (time != nullptr && !time->is_nil() && !event.take_time(*time))
            return builder_.wrong(
                *time, "\"t\" should be a number of microseconds, below 2^63, or an ISO time");
        if (const Datum* success = object.field("r")) {
            if (success->kind != Datum::Kind::boolean)
                return builder_.wrong(*success, "\"r\" should be true or false");
            if (event.type != LoggedEvent::Type::ok)
                return builder_.wrong(*success, "only an ok can have an \"r\"");
            event.is_mismatch = success->integer == 0;
        }
        return add(event);
    }

    Problem add(const LoggedEvent& event) {
        has_event_ = true;
        return builder_.add(event);
    }

    LogBuilder& builder_;
    DataStore& store_;
    RecordReader records_;
    bool is_ours_;       // false if the fields have other names
    LoggedEvent event_;  // of the latest plain line
    bool has_header_ = false;
    bool has_event_ = false;
};

// Returns false for what formatters make of JSON Lines: an array, or objects over several lines.
bool has_object_per_line(std::string_view text) {
    const std::size_t start = text.find_first_not_of(" \t\r\n");
    if (start == std::string_view::npos) return true;
    const std::size_t next = text.find_first_not_of(" \t\r", start + 1);
    return text[start] != '[' && (next == std::string_view::npos || text[next] != '\n');
}

}  // namespace

std::optional<Diagnostic> read_json_lines(std::string_view text, LogBuilder& builder) {
    const Renamings none;
    HistoryConventions dialect{none};
    return read_json(text, builder, dialect);
}

std::optional<Diagnostic> read_json(std::string_view text, LogBuilder& builder,
                                    HistoryConventions& dialect) {
    JsonLines lines(builder, dialect);
    if (has_object_per_line(text))
        return for_each_line(text, [&](std::string_view line, int number) {
            return lines.take(line, builder.lines_before() + number, text);
        });
    DataParser parser(text, Syntax::json, *builder.log().store, builder.lines_before() + 1);
    for (Datum object; parser.next_event(object);)
        if (Problem problem = lines.take(object)) return problem;
    return error_unless_cut_off(parser, builder);
}

}  // namespace whitewater::linearizability
