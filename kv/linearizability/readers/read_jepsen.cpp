// Reads what Jepsen writes, and Porcupine's test data, which looks like it.
#include <fmt/format.h>

#include <array>

#include "kv/linearizability/readers/characters.hpp"
#include "kv/linearizability/readers/formats.hpp"
#include "kv/linearizability/readers/parse_data.hpp"

namespace whitewater::linearizability {
namespace {

using Problem = std::optional<Diagnostic>;

// Returns true for :nemesis and anything else that disturbs the system, but not for a malformed
// number.
bool is_no_client(const Datum& process) {
    return process.kind == Datum::Kind::name && !looks_like_a_number(process.text);
}

// Returns the name of an operation, which is usually a keyword.
std::string_view name_in(const Datum& f, LogBuilder& builder) {
    return f.is_word() ? f.text : builder.log().store->keep(text_of(f));
}

// The fields of an operation that matter, or nullptr.
struct Fields {
    const Datum* type = nullptr;
    const Datum* process = nullptr;
    const Datum* f = nullptr;
    const Datum* value = nullptr;
    const Datum* key = nullptr;
    const Datum* time = nullptr;
    const Datum* index = nullptr;

    explicit Fields(const Datum& map) {
        const std::array<std::pair<std::string_view, const Datum**>, 7> all = {
            {{"type", &type},
             {"process", &process},
             {"f", &f},
             {"value", &value},
             {"key", &key},
             {"time", &time},
             {"index", &index}}};
        for (std::size_t i = 0; i + 1 < map.items.size(); i += 2)
            for (const auto& [name, field] : all)
                if (map.items[i].is_word() && map.items[i].text == name) *field = &map.items[i + 1];
    }
};

// Reads the type and the process. Returns an error if they are wrong.
Problem take_origin(const Datum& type, const Datum& process, LogBuilder& builder,
                    LoggedEvent& event) {
    const auto known = event_type(type.text);
    if (!known)
        return builder.wrong(
            type, fmt::format("{} should be :invoke, :ok, :fail, or :info", to_text(type)));
    const auto ordinal = process_of(process);
    const bool has_names = builder.log().format != Format::etcd;
    if (!ordinal)
        return builder.wrong(process, fmt::format("{} should be a whole number",
                                                  has_names ? ":process" : "the process"));
    event.type = *known;
    event.process = *ordinal;
    return std::nullopt;
}

// Reads a map such as {:process 0, :type :invoke, :f :read, :value nil}. In Porcupine's data it
// also has a :key.
Problem take_map(const Datum& map, LogBuilder& builder) {
    LoggedEvent event;
    event.line = map.line;
    if (map.kind != Datum::Kind::map)
        return builder.wrong(map.line, fmt::format("{} is not an operation", to_text(map)));
    const Fields fields(map);
    if (fields.type == nullptr || fields.process == nullptr || fields.f == nullptr)
        return builder.wrong(map.line, "an operation needs :type, :process and :f");
    if (fields.time != nullptr) {
        if (fields.time->kind != Datum::Kind::integer)
            return builder.wrong(*fields.time, ":time should be a whole number of nanoseconds");
        event.time = fields.time->integer;
        event.has_time = true;
    }
    if (fields.time == nullptr && fields.index != nullptr)
        if (Problem problem = builder.check_index(*fields.index)) return problem;
    if (is_no_client(*fields.process)) {
        std::string what = text_of(*fields.f);
        if (fields.value != nullptr) what += ' ' + to_text(*fields.value);
        event.type = LoggedEvent::Type::disturbance;
        event.f = builder.log().store->keep(what);
        return builder.add(event);
    }
    if (Problem problem = take_origin(*fields.type, *fields.process, builder, event))
        return problem;
    event.f = name_in(*fields.f, builder);
    if (fields.key != nullptr) {
        event.key = name_in(*fields.key, builder);
        event.has_key = true;
    }
    if (fields.value != nullptr) {
        event.value = *fields.value;
        event.has_value = true;
    }
    return builder.add(event);
}

// Reads a line such as "INFO  jepsen.util - 0 :invoke :cas [1 2]" of Jepsen's log, or the same
// without what comes before the process, as in history.txt.
Problem take_log_line(std::string_view line, int number, LogBuilder& builder) {
    constexpr std::string_view dash = " - ";
    const std::size_t at = line.find(dash);
    const bool is_logged = line.starts_with("INFO") && at != std::string_view::npos;
    if (!is_logged && !is_history_txt(line))
        return builder.wrong(number, "this is not a line of Jepsen's log");
    DataParser parser(line, Syntax::edn, *builder.log().store, number);
    if (is_logged) parser.skip(at + dash.size());
    std::array<Datum, 4> said;
    std::size_t count = 0;
    while (count < said.size() && parser.next(said[count])) ++count;
    if (Problem problem = parser.error(builder.log().file)) return problem;
    if (count < 3) return builder.wrong(number, "a line needs a process, a type, and an operation");
    LoggedEvent event;
    event.line = number;
    if (is_no_client(said[0])) {
        event.type = LoggedEvent::Type::disturbance;
        event.f = name_in(said[2], builder);
        return builder.add(event);
    }
    if (Problem problem = take_origin(said[1], said[0], builder, event)) return problem;
    // An operation that went wrong may end with its error, which can be any text.
    Datum extra;
    extra.line = number;
    const bool has_more = parser.next(extra) || parser.error(builder.log().file);
    const bool has_failed = event.type == LoggedEvent::Type::fail;
    if (has_more && !has_failed && event.type != LoggedEvent::Type::info)
        return builder.wrong(extra, "an operation has only one value, so this is one too many");
    event.f = name_in(said[2], builder);
    event.is_mismatch = is_logged && has_failed && !has_more && event.f == "cas";
    if (count > 3) {
        event.value = said[3];
        event.has_value = true;
    }
    return builder.add(event);
}

}  // namespace

std::optional<Diagnostic> read_edn(std::string_view text, LogBuilder& builder) {
    DataParser parser(text, Syntax::edn, *builder.log().store);
    for (Datum map; parser.next_event(map);)
        if (Problem problem = take_map(map, builder)) return problem;
    return parser.error(builder.log().file);
}

std::optional<Diagnostic> read_etcd_log(std::string_view text, LogBuilder& builder) {
    return for_each_line(text, [&](std::string_view line, int number) {
        return take_log_line(line, number, builder);
    });
}

}  // namespace whitewater::linearizability
