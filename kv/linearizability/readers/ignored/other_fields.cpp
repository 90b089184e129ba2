// Splits the name of a field into words, and weighs what they suggest against the field's event.
#include "kv/linearizability/readers/ignored/other_fields.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "kv/linearizability/readers/characters.hpp"

namespace whitewater::linearizability {
namespace {

// The first row with one of the name's words decides, so "error_code" is an error, and "node_value"
// is a value.
constexpr std::array<std::pair<FieldMeaning, std::string_view>, 6> words_of_fields = {{
    {FieldMeaning::error, " error errors err exception "},
    {FieldMeaning::value, " value values val data payload "},
    {FieldMeaning::result,
     " result results res ret return returned output out response reply answer got found seen "
     "read status outcome ok success succeeded swapped applied "},
    {FieldMeaning::argument,
     " key keys expect expected old new prev previous if cond condition compare arg args input "},
    {FieldMeaning::time, " time timestamp ts wall clock date at "},
    {FieldMeaning::remark,
     " node server host hostname endpoint addr address port leader replica shard region client "
     "process thread worker session pid id uuid index seq number count attempt attempts retries "
     "latency duration elapsed took ms us ns term rev revision note notes comment remark msg "
     "message description label tag tags meta metadata level logger source trace span debug run "
     "test seed phase final extra "},
}};

// Returns the words of "clientID" or "op-index" in lower case, each between blanks.
std::vector<std::string> words_in_name(std::string_view name) {
    std::vector<std::string> words(1, " ");
    bool follows_lower_case = false;
    for (const char c : name) {
        const bool is_upper = c >= 'A' && c <= 'Z';
        const bool is_lower = c >= 'a' && c <= 'z';
        if (!is_lower && (!is_upper || follows_lower_case)) words.emplace_back(" ");
        if (is_upper || is_lower) words.back() += is_upper ? static_cast<char>(c - 'A' + 'a') : c;
        follows_lower_case = is_lower;
    }
    for (std::string& word : words) word += ' ';
    return words;
}

bool is_empty_field(const Datum& value) {
    const bool is_collection = value.kind == Datum::Kind::list || value.kind == Datum::Kind::map;
    return value.is_nil() || (is_collection && value.items.empty()) ||
           (value.kind == Datum::Kind::text && value.text.empty());
}

bool says_success(const Datum& value) {
    constexpr std::array<std::string_view, 5> words = {"true", "ok", "OK", "success", "done"};
    return std::find(words.begin(), words.end(), text_of(value)) != words.end();
}

bool is_read_operation(const Logged& operation) {
    constexpr std::array<std::string_view, 5> reads = {"read", "get", "r", "dequeue", "pop"};
    return std::find(reads.begin(), reads.end(), operation.f) != reads.end();
}

// Returns true if the operation should have found something, and its end doesn't show that it did.
bool shows_nothing(const Logged& operation) {
    const Datum& result = operation.result;
    if (operation.f == "txn") return to_text(result) == to_text(operation.argument);
    if (!is_read_operation(operation)) return false;
    return result.is_nil() || (result.is_list_of(2) && result.items[1].is_nil());
}

// Returns true for a field such as "result" beside a read that shows another value of its kind.
bool contradicts_read(std::string_view name, const Datum& value, const Logged& operation) {
    const bool is_named_like_it = name == "value" || name == "val" || name == "result";
    return is_named_like_it && is_read_operation(operation) &&
           value.kind == operation.result.kind && !says_success(value) &&
           to_text(value) != to_text(operation.result);
}

Ignored of_success(const Ignored& field, FieldMeaning meaning, const Datum& value,
                   const Logged& operation) {
    const auto doubt = [&field](Doubt which, std::string_view why) {
        return Ignored{field.kind, field.name, which, why};
    };
    const bool is_boolean = value.kind == Datum::Kind::boolean;
    const bool is_false = is_boolean && value.integer == 0;
    const bool is_zero = value.kind == Datum::Kind::integer && value.integer == 0;
    const bool is_result = meaning == FieldMeaning::result || meaning == FieldMeaning::value;
    const Doubt by_name = is_result ? Doubt::of_any_verdict : Doubt::of_violation;
    if (meaning == FieldMeaning::argument || operation.is_mismatch) return field;
    if (meaning == FieldMeaning::error)
        return is_false || is_zero
                   ? field
                   : doubt(Doubt::of_violation,
                           "may mean that the operation failed, although it ends with ok");
    if (meaning == FieldMeaning::unknown && is_boolean && is_read_operation(operation))
        return doubt(Doubt::of_violation, "may change what the answer means");
    const bool is_status = meaning != FieldMeaning::value && (is_false || says_success(value));
    if ((shows_nothing(operation) && !is_status) || contradicts_read(field.name, value, operation))
        return doubt(by_name, "may be what the operation read");
    const bool denies =
        operation.f == "cas"
            ? is_false || is_zero || (meaning == FieldMeaning::result && !says_success(value))
            : is_false && is_result && !is_read_operation(operation);
    return denies ? doubt(by_name, "may mean that the operation had no effect") : field;
}

// Orders times that are written alike, as numbers or as dates.
bool is_earlier_time(std::string_view a, std::string_view b) {
    const auto digits = [](std::string_view text) {
        return std::find_if_not(text.begin(), text.end(), is_digit) - text.begin();
    };
    return std::pair(digits(a), a) < std::pair(digits(b), b);
}

}  // namespace

FieldMeaning meaning_of_field(std::string_view name) {
    const std::vector<std::string> words = words_in_name(name);
    for (const auto& [meaning, known] : words_of_fields)
        for (const std::string& word : words)
            if (known.find(word) != std::string_view::npos) return meaning;
    return FieldMeaning::unknown;
}

Ignored OtherFields::judge(std::string_view name, const Datum& value, const Logged& operation,
                           std::optional<std::int64_t> event_time) {
    Ignored field{Ignored::Kind::field, name};
    Known& about = known(name);
    if (about.meaning == FieldMeaning::remark || is_empty_field(value)) return field;
    if (about.meaning == FieldMeaning::time) {
        if (event_time) return field;
        const std::string before = std::exchange(about.latest, text_of(value));
        if (!is_earlier_time(about.latest, before)) return field;
        field.doubt = Doubt::of_any_verdict;
        field.why = "may be the time, and then the lines are not in the order of the events";
        return field;
    }
    if (!operation.ending) {
        // A field whose value varies may be a part of the key.
        const std::string before = std::exchange(about.latest, to_text(value));
        const bool is_argument = about.meaning == FieldMeaning::argument ||
                                 about.meaning == FieldMeaning::value ||
                                 (!before.empty() && before != about.latest);
        field.doubt = is_argument ? Doubt::of_any_verdict : Doubt::of_violation;
        field.why = "may change what the request means";
        return field;
    }
    if (operation.ending != Ending::ok) return field;
    return of_success(field, about.meaning, value, operation);
}

OtherFields::Known& OtherFields::known(std::string_view name) {
    for (Known& each : known_)
        if (each.name == name) return each;
    if (known_.size() == Omissions::max_names) known_.pop_back();
    known_.push_back({std::string(name), meaning_of_field(name)});
    return known_.back();
}

}  // namespace whitewater::linearizability
