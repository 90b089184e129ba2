// Reads the maps that Jepsen and its relatives write, in EDN or JSON, and Porcupine's test data.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <vector>

#include "kv/linearizability/readers/formats.hpp"
#include "kv/linearizability/readers/parse_data.hpp"
#include "kv/linearizability/readers/times.hpp"
#include "kv/linearizability/recorded/datum.hpp"

namespace whitewater::linearizability {

namespace {

// The fields of an operation that matter, or nullptr.
struct Fields {
    const Datum* type = nullptr;
    const Datum* process = nullptr;
    const Datum* f = nullptr;
    const Datum* value = nullptr;
    const Datum* key = nullptr;
    const Datum* time = nullptr;
    const Datum* index = nullptr;

    // Adds the names and values of all other fields to `others`.
    Fields(const Datum& map, const Renamings& renamings, std::vector<Datum>& others) {
        for (std::size_t i = 0; i + 1 < map.items.size(); i += 2) {
            const Datum** field = named(map.items[i].text);
            if (field == nullptr || *field != nullptr)
                others.insert(others.end(), {map.items[i], map.items[i + 1]});
            else if (field == &value || !map.items[i + 1].is_nil())
                *field = &map.items[i + 1];
        }
        for (const auto& [ours, theirs] : renamings)
            for (auto other = others.begin(); other != others.end(); other += 2) {
                const Datum** field = renamed(ours);
                if (field == nullptr || !is_same_word(other->text, theirs)) continue;
                if (!other[1].is_nil() || (field == &value && value == nullptr))
                    *field = map.field(theirs);
                others.erase(other, other + 2);
                break;
            }
    }

    const Datum** renamed(std::string_view ours) {
        if (ours == "client") return &process;
        if (ours == "op") return &f;
        return ours == "result" ? &value : named(ours);
    }

    const Datum** named(std::string_view name) {
        if (is_same_word(name, "type")) return &type;
        if (is_same_word(name, "process")) return &process;
        if (is_same_word(name, "f")) return &f;
        if (is_same_word(name, "value")) return &value;
        if (is_same_word(name, "key")) return &key;
        if (is_same_word(name, "time")) return &time;
        return is_same_word(name, "index") ? &index : nullptr;
    }
};

// Reads maps such as {:process 0, :type :invoke, :f :read, :value nil}. In Porcupine's data they
// also have a :key. Elle needs no :f, and no :process if the operations don't overlap.
class JepsenMaps {
  public:
    JepsenMaps(LogBuilder& builder, const Renamings& renamings)
        : builder_(builder), renamings_(renamings) {}

    Result<void> take(const Datum& map) {
        event_.clear();
        event_.line = map.line;
        if (map.kind != Datum::Kind::map)
            return builder_.wrong(map.line, fmt::format("{} is not an operation", to_text(map)));
        const Fields fields(map, renamings_, event_.other_fields);
        if (is_first_) is_anonymous_ = fields.process == nullptr;
        is_first_ = false;
        if (fields.type == nullptr || is_anonymous_ != (fields.process == nullptr))
            return incomplete();
        if (auto done = take_time(fields); !done) return done;
        if (fields.f != nullptr)
            event_.f = builder_.log().store->keep(
                standard_name_of(*fields.f, renamings_, is_known_operation));
        if (fields.value != nullptr) event_.value = *fields.value;
        event_.has_value = fields.value != nullptr;
        if (fields.f == nullptr && is_transaction(event_.value)) event_.f = "txn";
        Datum only_process;
        only_process.kind = Datum::Kind::integer;
        const Datum& process = is_anonymous_ ? only_process : *fields.process;
        if (auto done = take_type_and_process(*fields.type, process, builder_, event_); !done)
            return done;
        if (event_.type == LoggedEvent::Type::disturbance) return add_disturbance();
        if (event_.f.empty() && event_.type == LoggedEvent::Type::invoke) {
            if (!event_.value.is_list_of(0)) return incomplete();
            event_.f = "txn";
        }
        if (fields.key != nullptr) event_.take_key(*fields.key, *builder_.log().store);
        event_.key_field = name_of_field(fields.key);
        event_.value_field = name_of_field(fields.value);
        Result<void> added = builder_.add(event_);
        if (!added && is_anonymous_)
            added.error().front().message += " (the events have no :process)";
        return added;
    }

  private:
    Diagnostic incomplete() const {
        return builder_.wrong(event_.line, "an operation needs :type, :process and :f");
    }

    Result<void> take_time(const Fields& fields) {
        if (fields.time == nullptr)
            return fields.index == nullptr ? Result<void>() : builder_.check_index(*fields.index);
        const bool is_date = !time_in(*fields.time);
        if ((is_date && !date_in(fields.time->text)) || !event_.take_time(*fields.time))
            return builder_.wrong(
                *fields.time,
                ":time should be a whole number of nanoseconds, below 2^63, or an ISO time");
        if (is_date) event_.time *= 1'000;
        return {};
    }

    Result<void> add_disturbance() {
        std::string what(event_.f);
        if (event_.has_value) what += ' ' + to_text(event_.value);
        event_.f = builder_.log().store->keep(what);
        return builder_.add(event_);
    }

    LogBuilder& builder_;
    const Renamings& renamings_;
    LoggedEvent event_;
    bool is_first_ = true;
    bool is_anonymous_ = false;
};

}  // namespace

Result<void> read_maps(std::string_view text, LogBuilder& builder, const Renamings& renamings) {
    const Syntax syntax = builder.log().format == Format::jepsen_json ? Syntax::json : Syntax::edn;
    DataParser parser(text, syntax, *builder.log().store, builder.lines_before() + 1);
    JepsenMaps maps(builder, renamings);
    for (Datum map; parser.next_event(map);)
        if (auto done = maps.take(map); !done) return done;
    return error_unless_cut_off(parser, builder);
}

// Tells clients from the nemesis, and brings operations into one form.

namespace {

// Returns true for the process that injects faults. go-elle gives it the number -1.
bool is_nemesis(const Datum& process) {
    if (process.kind == Datum::Kind::integer) return process.integer == -1;
    return in_lower_case(process.text).contains("nemesis");
}

bool is_read_without_value(const Datum& part) {
    return part.is_list_of(2) &&
           (is_same_word(part.items[0].text, "r") || is_same_word(part.items[0].text, "read"));
}

bool is_part_of_transaction(const Datum& part) {
    constexpr std::array<std::string_view, 5> known = {"r", "w", "append", "read", "write"};
    return is_read_without_value(part) ||
           (part.is_list_of(3) && std::ranges::contains(known, in_lower_case(part.items[0].text)));
}

// Returns a list of `items` with the line and column of `original`.
Datum with_items(Datum original, const std::vector<Datum>& items, DataStore& store) {
    original.items = store.keep(Datum::Items(items.data(), items.size()));
    return original;
}

// Rewrites each [:r key] in the transaction as [:r key nil].
void complete_reads(Datum& transaction, DataStore& store) {
    const Datum::Items& items = transaction.items;
    if (std::ranges::none_of(items, is_read_without_value)) return;
    std::vector<Datum> parts(items.begin(), items.end());
    for (Datum& part : parts)
        if (is_read_without_value(part))
            part = with_items(part, {part.items[0], part.items[1], Datum()}, store);
    transaction = with_items(transaction, parts, store);
}

}  // namespace

std::string_view name_in(const Datum& datum, LogBuilder& builder) {
    return datum.is_word() ? datum.text : builder.log().store->keep(text_of(datum));
}

// Decides whether a client or something else, such as the nemesis, made the event. A client's event
// gets its type and process. Any other becomes a disturbance, which is counted but not checked.
Result<void> take_type_and_process(const Datum& type, const Datum& process, LogBuilder& builder,
                                   LoggedEvent& event) {
    const std::optional<LoggedEvent::Type> known_type = event_type(type.text);
    event.type = LoggedEvent::Type::disturbance;
    if (is_nemesis(process)) {
        builder.ignore({Ignored::Kind::operation, "nemesis"}, event.line);
        return {};
    }
    if (!known_type)
        return builder.wrong(
            type, fmt::format("{} should be :invoke, :ok, :fail, or :info", to_text(type)));
    // A process with a name may be a client or a helper like the nemesis. It counts as a client
    // once it has called an operation that some model knows.
    const bool is_name = process.is_word() && !looks_like_a_number(process.text);
    const bool calls_object = known_type != LoggedEvent::Type::info && is_known_operation(event.f);
    if (is_name && !calls_object && !builder.has_process_named(process.text)) {
        builder.ignore({Ignored::Kind::operation, process.text,
                        known_type == LoggedEvent::Type::ok ? Doubt::of_any_verdict : Doubt::none,
                        "may be a client, but no model has its operation"},
                       event.line);
        return {};
    }
    const std::optional<std::uint32_t> number = builder.number_of_process(process);
    if (!number)
        return builder.wrong(
            process,
            fmt::format("{} should be a whole number or a name",
                        builder.log().format == Format::etcd ? "the process" : ":process"));
    event.type = *known_type;
    event.process = *number;
    return {};
}

bool is_transaction(const Datum& value) {
    return value.kind == Datum::Kind::list && !value.items.empty() &&
           std::ranges::all_of(value.items, is_part_of_transaction);
}

// Rewrites the operations that tools similar to Jepsen write in another form, so that the models
// only need to know Jepsen's own.
void normalize_operations(Log& log) {
    DataStore& store = *log.store;
    for (Logged& operation : log.operations) {
        Datum& argument = operation.argument;
        if (argument.kind != Datum::Kind::list || operation.has_key) continue;
        if (operation.f == "cas" && argument.is_list_of(3)) {
            // [key expected new] becomes [key [expected new]].
            const Datum pair = with_items(argument, {argument.items[1], argument.items[2]}, store);
            argument = with_items(argument, {argument.items[0], pair}, store);
        } else if (is_transaction(argument)) {
            // An argument such as [[:r x nil]] makes a transaction, even under one of these names.
            if (operation.f == "read" || operation.f == "write" || operation.f == "append")
                operation.f = "txn";
            if (operation.f == "txn") complete_reads(argument, store);
        }
    }
}

}  // namespace whitewater::linearizability
