// Finds the parts of an operation among the fields of a record.
#include "kv/linearizability/readers/records.hpp"

#include <fmt/format.h>

#include <array>
#include <limits>

#include "kv/linearizability/readers/field_finder.hpp"
#include "kv/linearizability/readers/formats.hpp"
#include "kv/linearizability/readers/log_builder.hpp"
#include "kv/linearizability/readers/times.hpp"

namespace whitewater::linearizability {

namespace {

using EventType = LoggedEvent::Type;

bool is_given(const Datum* value) {
    return value != nullptr && !is_blank(*value);
}

// Returns false for what Go writes in a field that nobody has set.
bool is_nonzero(const Datum& value) {
    return !is_blank(value) && as_flag(value) != false;
}

// Returns true if the value is one of `words`, each of which has a bar on both sides.
bool is_among(const Datum& value, std::string_view words) {
    return value.is_word() && words.contains('|' + in_lower_case(value.text) + '|');
}

// Returns true if the field reports an error. {} does, because Go marshals most errors like that.
bool is_error(const Datum* value) {
    return value != nullptr && (value->kind == Datum::Kind::map || is_nonzero(*value));
}

// Returns false if the operation got no answer. Porcupine's users mark that with the largest int64.
bool is_time_of_answer(const Datum* end) {
    return is_given(end) && end->integer != std::numeric_limits<std::int64_t>::max();
}

// Returns the name of a field that holds a list of records, or "".
std::string_view list_of_records_in(const Datum& map) {
    for (std::size_t i = 0; i + 1 < map.items.size(); i += 2) {
        const Datum& list = map.items[i + 1];
        if (list.kind == Datum::Kind::list && !list.items.empty() &&
            list.items[0].kind == Datum::Kind::map)
            return map.items[i].text;
    }
    return {};
}

// Converts a time since 1970 to nanoseconds. Its size shows its unit.
void to_nanoseconds(LoggedEvent& event) {
    constexpr std::int64_t year_2001 = 1'000'000'000'000'000'000;
    while (event.time > 0 && event.time < year_2001 / 200)
        for (int digit = 0; digit < 3; ++digit) {
            event.time = 10 * event.time + (event.time_rest.empty() ? 0 : event.time_rest[0] - '0');
            event.time_rest.erase(0, 1);
        }
}

}  // namespace

// Finds the operation's name, its client, and its argument among the fields of one JSON object or
// CSV row. A record with a start time is a whole operation. Any other is one event: a call or its
// end.
Result<void> RecordReader::take(const Datum& map) {
    record_.assign(map);
    if (builder_.calls() == 0 &&
        record_.find({"op", "f", "operation"}, FieldFinder::Reach::home) == nullptr)
        if (const std::string_view list = list_of_records_in(map); !list.empty())
            return builder_.wrong(
                map, fmt::format("this seems to hold a list of operations; take that out of its "
                                 "object, as with jq .{}",
                                 list));
    Log& log = builder_.log();
    LoggedEvent event;
    event.line = map.line;
    event.column = map.column;
    // Any history may have a field "input", so that alone doesn't show that it comes from
    // Porcupine.
    if (log.style.empty()) {
        const bool has_client_id = map.field("ClientId") != nullptr;
        const Datum* const input = has_client_id ? map.field("Input") : map.find("Input");
        if (input != nullptr) log.style = "porcupine-json";
    }
    const Datum* f = take_operation_name(record_);
    if (is_given(f))
        event.f = log.store->keep(standard_name_of(*f, dialect_.renamings, is_known_operation));
    if (const Datum* client = record_.take({"client", "p", "process", "client_id"})) {
        const std::optional<std::uint32_t> number = builder_.number_of_process(*client);
        if (!number) return builder_.wrong(*client, "the client should be a number or a name");
        event.process = *number;
        has_client_ = true;
    }
    take_argument(event);
    // In {"op":501,"f":"put"}, the number is no code for an operation.
    if (is_given(f) && !f->is_word() && !is_known_operation(event.f))
        for (const FieldFinder::Field& field : record_.fields())
            if (!field.is_taken && is_known_operation(in_lower_case(field.value->text)))
                return builder_.wrong(*f, fmt::format("{} is no operation; add --field op={}",
                                                      event.f, field.name->text));
    const Datum* start = record_.take({"start", "call", "invoke", "begin", "start_time"});
    return start != nullptr ? take_operation(event, *start) : take_event(event);
}

// Returns the key or value that a cell stands for. `cell` may be nullptr.
const Datum* RecordReader::data_of(const Datum* cell) const {
    for (const Datum& replacement : replacements_)
        if (cell != nullptr && cell->column == replacement.column) return &replacement;
    return cell;
}

// Returns the list that a cell of CSV holds, or else `value`. Only a cas and a transaction need
// one. Any other cell stays a text, because parsing would make "[#1 a]" equal to "[#2 a]".
Datum RecordReader::list_in(const Datum& value) const {
    if (builder_.log().style != "csv" || !trimmed(value.text).starts_with('[')) return value;
    return whole_value(value.text, *builder_.log().store, value.line).value_or(value);
}

// Sets the key and the value of `event` from the record. People call these fields by several names,
// and Porcupine nests them in "Input". The value of a cas becomes the pair [expected new].
void RecordReader::take_argument(LoggedEvent& event) {
    // Look in the outermost map first (`Reach::home`), and only then in nested maps.
    const Datum* key = record_.take({"key", "k"}, FieldFinder::Reach::home);
    const Datum* value = record_.take({"value", "v"}, FieldFinder::Reach::home);
    if (key == nullptr) key = record_.take({"input.key", "key"});
    if (value == nullptr) value = record_.take({"input.value"});
    if (value == nullptr) value = record_.take({"input"}, FieldFinder::Reach::home);
    event.key_field = name_of_field(key);
    event.value_field = name_of_field(value);
    key = data_of(key);
    if (key != nullptr && !key->is_nil()) event.take_key(*key, *builder_.log().store);
    // With --field group=NAME, the key includes the Raft group. We never guess that field, because
    // one that happens to be called "group" may mean anything.
    for (const auto& [ours, theirs] : dialect_.renamings) {
        if (ours != "group" || !event.has_key) continue;
        if (const Datum* group = data_of(record_.take({theirs})))
            event.key =
                builder_.log().store->keep(fmt::format("{}/{}", to_text(*group), text_of(*key)));
    }
    event.has_value = value != nullptr;
    if (event.has_value) event.value = *data_of(value);
    dialect_.has_map_values |= event.value.kind == Datum::Kind::map && value != nullptr &&
                               event.value_field != "Input" && event.value_field != "input";
    // For Porcupine, a key that holds "" is the same as a missing one.
    if (builder_.log().style == "porcupine-json" && is_put(event.f) && event.has_key &&
        event.has_value && is_blank(event.value))
        event.f = "remove";
    if (event.f != "cas") return;
    if (const Datum* expected = record_.take({"expected", "expect"})) {
        const std::array pair = {*data_of(expected), event.value};
        const Datum::Items items =
            builder_.log().store->keep(Datum::Items(pair.data(), pair.size()));
        event.value = {Datum::Kind::list, event.line, event.column, 0, {}, items};
    }
    event.value = list_in(event.value);
}

// Returns the type of event that a word such as "ok" or "timeout" stands for, or nullopt. "false"
// and "error" don't say whether the operation had an effect, so its outcome is unknown.
std::optional<EventType> RecordReader::type_of(const Datum& word) const {
    const std::string name = standard_name_of(word, dialect_.renamings, event_type);
    if (name == "true" || name == "success") return EventType::ok;
    if (name == "false" || name == "error" || name == "timeout" || name == "unknown")
        return EventType::info;
    return event_type(name);
}

// Adds a record that is a single event: the call of an operation, or its end. Reads its type, ID,
// time, and result. If the type is missing or unknown, the error says how to name it with --field.
Result<void> RecordReader::take_event(LoggedEvent& event) {
    const Datum* type = record_.take({"type", "e", "event"});
    const std::optional<EventType> known_type = type != nullptr ? type_of(*type) : std::nullopt;
    // If the first record has neither a type nor an operation, the file is probably no history.
    if (!known_type && event.f.empty() && builder_.calls() == 0)
        return builder_.wrong(
            event, "this seems to be JSON of another kind. For a history, " +
                       record_.missing("op") +
                       ". For a server's log, put each object on one line (jq -c) and name "
                       "\"node\", \"event\", and \"term\", or leave it out if it has no election");
    if (type == nullptr)
        return builder_.wrong(
            event, "this seems to be a history, but " + record_.missing("start") +
                       ". If calls and answers have their own lines, do so for \"type\"");
    if (!known_type)
        return builder_.wrong(
            *type, fmt::format(
                       "{} should be invoke, ok, fail, or info; say which, as in --field invoke={}",
                       to_text(*type), text_of(*type)));
    event.type = *known_type;
    if (const Datum* id = record_.take({"id"}, FieldFinder::Reach::home); is_given(id))
        event.id = name_in(*id, builder_);
    if (auto done = take_time(record_.take({"time", "t", "ts", "timestamp"}), event); !done)
        return done;
    if (event.type == EventType::ok)
        if (auto done = take_result(event); !done) return done;
    return add(event);
}

// Adds a record that holds a whole operation as two events: its call and its end. An operation
// without an answer ends as "info". Such records overlap in time, so they need a builder that sorts
// the events. With another builder, this fails, and the caller reads the files again.
Result<void> RecordReader::take_operation(LoggedEvent& call, const Datum& start) {
    builder_.log().has_whole_operations = true;
    if (builder_.log().order == EventOrder::lines) return builder_.wrong(call, "sort by time");
    if (call.f.empty()) return builder_.wrong(call, record_.missing("op"));
    if (is_blank(start)) return builder_.wrong(start, "this operation has no start");
    // The number of calls so far is a unique ID, which pairs the call with its end after sorting.
    call.id = builder_.log().store->keep(fmt::to_string(builder_.calls()));
    LoggedEvent end = call;
    const Datum* ended = record_.take({"end", "return", "complete", "finish", "end_time"});
    end.type = is_time_of_answer(ended) ? EventType::ok : EventType::info;
    if (auto done = take_outcome(end); !done) return done;
    // A record without an end field may be an operation without an answer. But in the first record,
    // or in a read that has a value, the field more likely has a name that we don't know.
    if (ended == nullptr &&
        (builder_.calls() == 0 || (is_read_operation(call.f) && !is_blank(call.value))))
        return builder_.wrong(call,
                              record_.missing("end") + ". If there was no answer, write null");
    if (auto done = take_time(&start, call); !done) return done;
    // An operation that didn't succeed may have no end time, so its end gets the time of its start.
    if (auto done = take_time(end.type == EventType::ok ? ended : &start, end); !done) return done;
    // If a failed one does have an end, messages must cite that.
    if (LoggedEvent failure = end; end.type == EventType::fail && is_time_of_answer(ended) &&
                                   take_time(ended, failure) && call.when() < failure.when())
        end = failure;
    if (!end.has_time)
        return builder_.wrong(
            call, "this operation has succeeded, so it needs an end that isn't before its start");
    if (end.when() < call.when())
        return builder_.wrong(
            call, fmt::format("this operation ends at {}, before its start at {}; write all times "
                              "with all their digits, in one unit, and with their zones",
                              end.time_text, call.time_text));
    if (auto done = take_result(end); !done) return done;
    // A read's value is its result. `end` has its own copy, and the call must not have one.
    if (is_read_operation(call.f)) call.value = Datum();
    if (auto done = add(call); !done) return done;
    return add(end);
}

// Sets the type of `end` to ok, fail, or info from the record's outcome and error. An error alone
// means info, because the operation may still have had an effect. But an error or a `false` may
// also be a real answer, such as "no such key", so this notes where the guess could change the
// verdict.
Result<void> RecordReader::take_outcome(LoggedEvent& end) {
    const Datum* outcome =
        record_.take({"outcome", "ok", "status", "success", "type"}, FieldFinder::Reach::home);
    if (outcome == nullptr && are_maps_envelopes())
        outcome = record_.take({"output.status", "result.status"});
    if (is_given(outcome)) {
        // No operation can end as `invoke`, so that also stands for an unknown word.
        end.type = type_of(*outcome).value_or(EventType::invoke);
        if (end.type == EventType::invoke)
            return builder_.wrong(
                *outcome,
                fmt::format("say what this outcome means: --field ok={0}, fail={0} (it had no "
                            "effect), or info={0} (nobody knows)",
                            text_of(*outcome)));
    } else if (outcome != nullptr) {
        end.type = EventType::info;
    }
    const Datum* error = record_.take({"error", "err"});
    const bool has_error = is_error(error) && dialect_.meaning_of(*error) != "ok";
    const bool is_read = is_read_operation(end.f);
    if (has_error && end.type == EventType::ok) {
        end.type = is_given(outcome) ? EventType::ok : EventType::info;
        take_error(*error, end);
    } else if (has_error && is_read &&
               (may_stand_for_nil(*error) || dialect_.meaning_of(*error) == "miss")) {
        take_error(*error, end);  // many clients report a missing key as a failure
    }
    end.is_unanswered = end.type == EventType::info && !is_given(outcome) && !has_error;
    if (is_read && end.is_unanswered) {
        const auto* result = record_.find({"output.value", "result.value", "result", "output"});
        if (is_nonzero(end.value) || (result != nullptr && is_nonzero(*result->value)))
            builder_.ignore({Ignored::Kind::assumption, "unanswered", Doubt::of_pass,
                             "is a read that shows a value, but lacks its end or its outcome"},
                            end.line);
    }
    if (is_given(outcome) && !has_error && (is_read || end.f == "cas") &&
        standard_name_of(*outcome, dialect_.renamings, event_type) == "false")
        builder_.ignore(
            {Ignored::Kind::assumption, "false", Doubt::of_any_verdict,
             "has the outcome false, which may be a missing key, a cas that found "
             "another value, or a timeout",
             "",
             builder_.log().store->keep(fmt::format(
                 "--field ok=false,swapped={}\n--field info=false", name_of_field(outcome)))},
            end.line);
    else if (end.type == EventType::info)
        builder_.ignore({Ignored::Kind::assumption, "unknown outcome"}, end.line);
    return {};
}

// Sets the type of `end`, which is `ok` if the record has such an outcome beside its error. The
// error may be an answer: that the key is missing, or that a cas has found another value. It may
// also only fill the cell, as "N/A" does.
void RecordReader::take_error(const Datum& error, LoggedEvent& end) {
    const bool may_miss = is_read_operation(end.f) || end.f == "cas" || is_remove(end.f);
    const bool may_be_answer = may_miss || end.type == EventType::ok;
    if (may_miss && dialect_.meaning_of(error) == "miss") {
        end.type = EventType::ok;
        end.is_mismatch = end.f == "cas";
        Datum no{Datum::Kind::boolean, error.line, error.column, 0, {}, {}};
        if (end.f != "cas")
            end.stated.push_back({StatedValue::Role::found, no, name_of_field(&error)});
        return;
    }
    const auto type = error.kind == Datum::Kind::boolean ? std::nullopt : type_of(error);
    end.type = type == EventType::ok ? EventType::ok : EventType::info;
    const bool is_filler =
        is_among(error, "|n/a|#n/a|na|nan|-|--|no|no error|none|null|nil|<nil>|undefined|false|0|");
    if (type || !(may_be_answer || is_filler)) return;
    builder_.ignore(
        {Ignored::Kind::field, name_of_field(&error),
         may_be_answer && !is_read_operation(end.f) ? Doubt::of_any_verdict : Doubt::of_pass,
         is_filler ? "may mean that there was no error"
                   : "may be an answer, such as a missing key (--field miss=TEXT)",
         "error",
         builder_.log().store->keep(
             fmt::format("--field {1}={0}\n--field miss={0}\n--field info={0}\n--field ok={0}",
                         text_of(error), is_filler ? "ok" : "miss"))},
        end.line);
}

// Returns true if an object under "result" or "output" holds the parts of a reply, as in
// {"status":"ok","value":"a"}, and is no value itself.
bool RecordReader::are_maps_envelopes() const {
    return builder_.log().style == "porcupine-json" ||
           (!dialect_.has_map_values && !dialect_.renames("result"));
}

const Datum* RecordReader::take_returned_value() {
    const Datum* inner = record_.take({"output.value", "result.value"});
    const auto* outer = record_.find({"result", "output"});
    if (outer == nullptr) return inner;
    const bool is_envelope = outer->value->kind == Datum::Kind::map && are_maps_envelopes();
    return is_envelope ? inner : record_.take({"result", "output"});
}

void RecordReader::take_stated_values(LoggedEvent& end) {
    using Role = StatedValue::Role;
    const FieldFinder::Names names = {"found", "exists", "existed"};
    if (const auto* field = record_.find(names)) {
        Datum flag = *field->value;
        if (const bool is_yes = is_among(flag, "|yes|y|t|"); is_yes || is_among(flag, "|no|n|f|"))
            flag = {Datum::Kind::boolean, flag.line, flag.column, is_yes ? 1 : 0, {}, {}};
        if (as_flag(flag))
            end.stated.push_back({Role::found, flag, name_of_field(record_.take(names))});
        else if (!is_blank(flag) && is_read_operation(end.f) && !dialect_.renames("result"))
            builder_.ignore({Ignored::Kind::field, field->name->text, Doubt::of_pass,
                             "may say whether the key existed; write true or false"},
                            end.line);
    }
    if (is_read_operation(end.f)) return;
    // Other names, and also these two, may be those of anything.
    for (const auto& [name, role] : {std::pair{"before", Role::before}, {"after", Role::after}})
        if (const Datum* value = dialect_.renames(name) ? record_.take({name}) : nullptr)
            end.stated.push_back({role, *data_of(value), name_of_field(value)});
}

// Stores in `end` what a successful operation returned: the value of a read, whether a cas has
// swapped, and what a write has found. A result such as "fail" may really be the outcome.
Result<void> RecordReader::take_result(LoggedEvent& end) {
    // An end event need not repeat its operation's name. With an empty `f`, it may be of any kind.
    const bool may_be_cas = end.f == "cas" || end.f.empty();
    const Datum* swapped = may_be_cas ? record_.take({"swapped", "r", "output.ok"}) : nullptr;
    take_stated_values(end);
    const Datum* result = take_returned_value();
    const bool is_porcupine = builder_.log().style == "porcupine-json";
    if (is_porcupine && is_read_operation(end.f)) end.value = Datum();
    // With --field fail=TEXT or the like, the user has said that this result is an outcome.
    if (const auto type = result ? event_type(dialect_.meaning_of(*result)) : std::nullopt;
        type && type != EventType::invoke && end.type == EventType::ok) {
        end.type = *type;
        result = nullptr;
    }
    if (end.type != EventType::ok) return {};
    const bool may_be_read = is_read_operation(end.f) || end.f == "txn" || end.f.empty();
    // A result of 0 or 1 may also be the value that the cas has found.
    const bool has_flag = is_given(swapped) && as_flag(*swapped);
    if (end.f == "cas" && !is_given(swapped)) swapped = result;
    if (is_given(swapped) && swapped->kind != Datum::Kind::boolean && !has_flag)
        return builder_.wrong(*swapped,
                              "the result of a cas should be true or false; name its field with "
                              "--field swapped=NAME");
    end.is_mismatch |= is_given(swapped) && swapped->integer == 0;
    // In a cas that didn't swap, a pair only repeats the arguments, and nil is an empty cell.
    // Neither is the value that the cas found.
    if (end.is_mismatch && (list_in(end.value).is_list_of(2) || end.value.is_nil()))
        end.has_value = false;
    if (is_given(result) && result != swapped) {
        const std::optional<EventType> as_outcome = type_of(*result);
        const bool may_be_outcome =
            as_outcome && (may_be_read ? result->is_word() : as_outcome != EventType::ok);
        if (may_be_outcome)
            builder_.ignore({Ignored::Kind::field, name_of_field(result),
                             may_be_read ? Doubt::of_violation : Doubt::of_any_verdict,
                             "may be the outcome", "result",
                             as_flag(*result) ? "--field found=NAME\n--field outcome=NAME"
                                              : "--field outcome=NAME"},
                            end.line);
        else if (end.f == "cas" && !as_outcome)
            end.stated.push_back({StatedValue::Role::unclear, *result, name_of_field(result)});
    }
    // A blank result must not replace a value that the record has in another field, unless that
    // field is known to hold something else, such as the value that the test expected.
    dialect_.has_two_answers |= may_be_read && is_given(result) && !is_blank(end.value);
    if (end.f != "cas" && result != nullptr &&
        (!may_be_read || is_given(data_of(result)) || is_blank(end.value) ||
         dialect_.has_two_answers || dialect_.renames("result"))) {
        end.value = *data_of(result);
        end.value_field = name_of_field(result);
        end.has_value = true;
    }
    // Go and CSV write a missing value as an empty one.
    if (!builder_.log().style.empty() && is_blank(end.value)) end.value = Datum();
    if (may_be_read && dialect_.meaning_of(end.value) == "miss") end.value = Datum();
    return {};
}

Result<void> RecordReader::take_time(const Datum* time, LoggedEvent& event) {
    if (!is_given(time)) return {};
    const bool is_date = date_in(time->text).has_value();
    if (!event.take_time(*time) || dialect_.has_dates.value_or(is_date) != is_date)
        return builder_.wrong(*time, fmt::format("{} can't be read as a time; write all times as "
                                                 "numbers, or all like 2026-03-01T10:00:00.25Z",
                                                 to_text(*time)));
    dialect_.has_dates = is_date;
    if (!is_date && dialect_.renames("unit")) to_nanoseconds(event);
    // Messages quote the time as written, because a number has no known unit.
    event.time_text = name_in(*time, builder_);
    return {};
}

Result<void> RecordReader::add(LoggedEvent& event) {
    if (!record_.ambiguity().empty()) return builder_.wrong(event, record_.ambiguity());
    if (event.type == EventType::invoke && event.f.empty())
        return builder_.wrong(event, record_.missing("op"));
    if (event.type == EventType::invoke && is_put(event.f) && !event.has_value)
        return builder_.wrong(event, record_.missing("value"));
    if (event.type == EventType::invoke && event.f == "cas" && !event.value.is_list_of(2))
        return builder_.wrong(event, record_.missing("expected"));
    if (event.f == "txn" || (event.f.empty() && is_transaction(list_in(event.value))))
        event.value = list_in(event.value);
    record_.add_unused(event.other_fields);
    Result<void> added = builder_.add(event);
    if (!added && !has_client_) added.error().front().message += "; " + record_.missing("client");
    return added;
}

// Collects what the replies say about the state, beyond the value of a read.

namespace {

bool writes_without_condition(std::string_view f) {
    return is_put(f) || f == "append" || is_remove(f);
}

// Returns true for a reply that repeats the request, or only says "OK".
bool is_acknowledgement(const Datum& reply, const Logged& write) {
    const bool is_delete = write.argument.is_nil();  // whose `true` may say that the key existed
    if (reply.kind == Datum::Kind::boolean) return reply.integer != 0 && !is_delete;
    if (reply.is_word() && (is_same_word(reply.text, "ok") || is_same_word(reply.text, "success")))
        return true;
    return !is_delete && is_same_value(reply, write.argument);
}

}  // namespace

// Go answers "" or 0 for a missing key, and sets a flag beside that.
void LogBuilder::take_flag_of_read(const StatedValue& flag, Logged& read) {
    const bool is_found = as_flag(flag.value).value_or(true);
    const bool is_zero = is_blank(read.result) || as_flag(read.result) == false;
    if (is_found ? read.result.is_nil() : !is_zero)
        ignore({Ignored::Kind::field, flag.field, Doubt::of_any_verdict,
                "contradicts the value that the read shows"},
               read.end_line);
    else if (!is_found)
        read.result = Datum();
}

void LogBuilder::take_stated_values(const LoggedEvent& end, Logged& operation) {
    for (const StatedValue& stated : end.stated) {
        if (!is_read_operation(operation.f))
            log_.replies_to_writes.emplace(operation.number, stated);
        else if (stated.role == StatedValue::Role::found)
            take_flag_of_read(stated, operation);
        else
            ignore({Ignored::Kind::field, stated.field}, end.line);
    }
    // Jepsen repeats the arguments in each end.
    if (!end.has_value || log_.format != Format::json_lines) return;
    if (writes_without_condition(operation.f) && !is_acknowledgement(end.value, operation))
        log_.replies_to_writes.emplace(
            operation.number, StatedValue{StatedValue::Role::unclear, end.value,
                                          end.value_field.empty() ? "v" : end.value_field});
}

}  // namespace whitewater::linearizability
