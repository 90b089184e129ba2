// Reads JSON Lines, the format of Whitewater itself.
#include <fmt/format.h>

#include <span>
#include <utility>

#include "kv/linearizability/readers/formats.hpp"
#include "kv/linearizability/readers/parse_data.hpp"
#include "kv/linearizability/readers/records.hpp"

namespace whitewater::linearizability {
namespace {

// The fields that an event may have, or nullptr.
struct EventFields {
    const Datum* type = nullptr;
    const Datum* process = nullptr;
    const Datum* id = nullptr;
    const Datum* f = nullptr;
    const Datum* key = nullptr;
    const Datum* value = nullptr;
    const Datum* time = nullptr;
    const Datum* success = nullptr;

    // Adds the names and values of all other fields to `others`. "K" means "k", unless the object
    // has both.
    EventFields(const Datum& object, std::vector<Datum>& others) {
        for (std::size_t i = 0; i < object.items.size(); i += 2) {
            const std::string_view name = object.items[i].text;
            const Datum** field = named(name);
            if (field == nullptr && name.size() <= 2 &&
                object.field(in_lower_case(name)) == &object.items[i + 1])
                field = named(in_lower_case(name));
            if (field == nullptr)
                others.insert(others.end(), {object.items[i], object.items[i + 1]});
            else
                *field = &object.items[i + 1];
        }
    }

    const Datum** named(std::string_view name) {
        if (name == "e") return &type;
        if (name == "p") return &process;
        if (name == "t") return &time;
        if (name == "v") return &value;
        if (name == "f") return &f;
        if (name == "k") return &key;
        if (name == "id") return &id;
        return name == "r" ? &success : nullptr;
    }
};

// Reads lines such as {"t":12,"p":3,"e":"invoke","id":7,"f":"put","k":"k0","v":"v41"}
class JsonLines {
  public:
    JsonLines(LogBuilder& builder, HistoryConventions& dialect)
        : builder_(builder),
          store_(*builder.log().store),
          records_(builder, dialect),
          is_ours_(dialect.renamings.empty()) {}

    Result<void> take(std::string_view line, int number, std::string_view text) {
        if (is_ours_ && read_plain_event(line, number, store_, event_) &&
            !has_flag(event_.other_fields)) {
            has_event_ = true;
            return builder_.add(event_);
        }
        DataParser parser(line, Syntax::json, store_, number);
        Datum object;
        const bool is_there = parser.next(object);
        Datum other;
        const bool is_only_one = !parser.next(other);
        if (!is_there && is_unfinished_line(line, text))
            return error_unless_cut_off(parser, builder_);
        if (auto problem = parser.error(builder_.log().file)) return *problem;
        if (!is_there) return builder_.wrong(number, "each line should be one JSON object");
        if (object.kind != Datum::Kind::map || !is_only_one)
            return builder_.wrong(object.kind != Datum::Kind::map ? object : other,
                                  "each line should be one JSON object");
        return take(object);
    }

    Result<void> take(const Datum& object) {
        event_.clear();
        const EventFields fields(object, event_.other_fields);
        if (fields.type == nullptr && object.items.size() <= 4)
            if (const Datum* meta = object.field("meta")) return take_meta(object, *meta);
        // The reader of records knows "E", too, and more names for the other fields.
        if (!std::exchange(has_event_, true) && object.find("e") == nullptr) is_ours_ = false;
        if (!is_ours_ || has_flag(event_.other_fields)) return records_.take(object);
        if (auto done = take_type_and_process(object, fields); !done) return done;
        if (auto done = take_names(fields); !done) return done;
        if (auto done = take_values(fields); !done) return done;
        return builder_.add(event_);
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
    Result<void> take_meta(const Datum& object, const Datum& meta) {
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
        return {};
    }

    Result<void> take_type_and_process(const Datum& object, const EventFields& fields) {
        event_.line = object.line;
        event_.column = object.column;
        if (fields.type == nullptr) return builder_.wrong(object, "an event needs an \"e\"");
        const auto type = event_type(fields.type->text);
        if (!type)
            return builder_.wrong(*fields.type,
                                  to_text(*fields.type) + " should be invoke, ok, fail, or info");
        event_.type = *type;
        const auto process =
            fields.process != nullptr ? builder_.number_of_process(*fields.process) : std::nullopt;
        if (!process)
            return builder_.wrong(fields.process == nullptr ? object : *fields.process,
                                  "\"p\" should be the number or the name of the process");
        event_.process = *process;
        return {};
    }

    // Reads the operation's ID, its name, and its key. Each is a text, a number, or {"hex":"ff"},
    // which stands for bytes that are not UTF-8.
    Result<void> take_names(const EventFields& fields) {
        for (const Datum* name : {fields.id, fields.f, fields.key}) {
            if (name == nullptr || name->is_word() || name->kind == Datum::Kind::integer) continue;
            if (name->items.size() != 2 || name->find("hex") == nullptr)
                return builder_.wrong(*name, fmt::format("\"{}\" should be a text or a number",
                                                         in_lower_case(name_of_field(name))));
        }
        if (fields.id != nullptr) event_.id = name_in(*fields.id, builder_);
        if (fields.f != nullptr) event_.f = store_.keyword(name_in(*fields.f, builder_));
        if (fields.key != nullptr) event_.take_key(*fields.key, store_);
        return {};
    }

    Result<void> take_values(const EventFields& fields) {
        event_.has_value = fields.value != nullptr;
        if (event_.has_value) event_.value = *fields.value;
        if (fields.time != nullptr && !fields.time->is_nil() && !event_.take_time(*fields.time))
            return builder_.wrong(
                *fields.time,
                "\"t\" should be a number of microseconds, below 2^63, or an ISO time");
        if (fields.success == nullptr) return {};
        if (fields.success->kind != Datum::Kind::boolean)
            return builder_.wrong(*fields.success, "\"r\" should be true or false");
        if (event_.type != LoggedEvent::Type::ok)
            return builder_.wrong(*fields.success, "only an ok can have an \"r\"");
        event_.is_mismatch = fields.success->integer == 0;
        return {};
    }

    LogBuilder& builder_;
    DataStore& store_;
    RecordReader records_;
    bool is_ours_;       // false if the fields have other names
    LoggedEvent event_;  // reused, so that its fields need no new memory
    bool has_header_ = false;
    bool has_event_ = false;
};

// Returns false for what formatters make of JSON Lines: an array, or objects over several lines.
bool has_object_per_line(std::string_view text) {
    text = trimmed_left(text);
    const std::size_t next = text.find_first_not_of(" \t\r", 1);
    return !text.starts_with('[') && (next == std::string_view::npos || text[next] != '\n');
}

}  // namespace

Result<void> read_json(std::string_view text, LogBuilder& builder, HistoryConventions& dialect) {
    JsonLines lines(builder, dialect);
    if (has_object_per_line(text))
        return for_each_line(text, [&](std::string_view line, int number) {
            return lines.take(line, builder.lines_before() + number, text);
        });
    DataParser parser(text, Syntax::json, *builder.log().store, builder.lines_before() + 1);
    for (Datum object; parser.next_event(object);)
        if (auto done = lines.take(object); !done) return done;
    return error_unless_cut_off(parser, builder);
}

}  // namespace whitewater::linearizability
