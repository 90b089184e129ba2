// Groups values by what they may mean, and rewrites those whose group has several spellings.
//
// A client writes 4 and reads "4". Either the store has changed the type, which Knossos calls a
// violation, or the logger has. Nothing in the file says which.
#include "tools/whitewater/check/histories/spellings.hpp"

#include <fmt/format.h>

#include <map>
#include <set>

#include "kv/linearizability/models/logged_words.hpp"
#include "kv/linearizability/recorded/characters.hpp"
#include "tools/importers/histories/field_finder.hpp"
#include "sim/base/printable.hpp"

namespace whitewater::tools {

using namespace linearizability;

namespace {

// Calls `change` for each scalar within the value, except nil. `change` returns true if it has
// changed one, and so does this function.
bool change_each_scalar(Datum& value, DataStore& store, const auto& change) {
    if (value.items.empty()) return !is_blank(value) && change(value, "value ");
    std::vector<Datum> items(value.items.begin(), value.items.end());
    bool is_changed = false;
    for (Datum& item : items) is_changed |= change_each_scalar(item, store, change);
    if (is_changed) value.items = store.keep(Datum::Items(items.data(), items.size()));
    return is_changed;
}

// Returns the operation's key. In Jepsen's histories, that is the first item of the value: [key
// value].
std::string key_of(const Logged& operation) {
    const bool is_pair = !operation.has_key && operation.argument.is_list_of(2);
    return is_pair ? text_of(operation.argument.items[0]) : std::string(operation.key);
}

// Returns the keys whose values are text, whatever they look like. After appends of 0 and 7, a read
// of "07" is right, and has nothing to do with the number 7.
std::set<std::string> keys_with_joined_digits(const Log& log) {
    std::set<std::string> keys;
    for (const Logged& operation : log.operations) {
        if (operation.f != "append") continue;
        const Datum& argument = operation.argument;
        const Datum& added = argument.is_list_of(2) ? argument.items[1] : argument;
        if (added.kind == Datum::Kind::integer || log.style == "csv")
            keys.insert(key_of(operation));
    }
    return keys;
}

// Calls `change` for each key and each scalar value of the log, with the role "key " or "value ".
// It returns true if it has changed the datum. Skips the keys whose values are digits joined by
// appends.
void change_all(Log& log, const auto& change) {
    const std::set<std::string> joined = keys_with_joined_digits(log);
    if (log.initial) change_each_scalar(*log.initial, *log.store, change);
    for (Logged& operation : log.operations) {
        if (!joined.empty() && joined.contains(key_of(operation))) continue;
        Datum key{operation.key_kind, operation.call_line, 0, 0, operation.key, {}};
        if (operation.has_key && change(key, "key ")) operation.key = key.text;
        change_each_scalar(operation.argument, *log.store, change);
        change_each_scalar(operation.result, *log.store, change);
    }
}

// Returns "7" for 7, "7", 7.0, 07, and 7e0.
std::string canonical_spelling(const Datum& value) {
    std::string text = text_of(value);
    const std::size_t sign = text.starts_with('-') ? 1 : 0;
    while (text[sign] == '0' && is_digit(text[sign + 1])) text.erase(sign, 1);
    return is_json_number(text) ? plain_number(text) : text_of(value);
}

std::string spelling_of(const Datum& value) {
    const bool is_written = value.kind != Datum::Kind::text && !value.text.empty();
    return is_written ? printable(value.text) : short_text(value);
}

// Returns true if the value is certainly a string, so that "7" and "07" differ. A number in CSV
// isn't: a table has no types, and a spreadsheet turns 07 into 7.
bool is_string(const Datum& value, const Log& log) {
    return value.kind == Datum::Kind::text &&
           !(log.style == "csv" && looks_like_a_number(value.text));
}

// Returns false if no value can have two spellings, as when all are strings or all are plain
// integers. That is the usual case, and saves building a map of all values.
bool may_have_spellings(Log& log) {
    // The forms that have occurred, as bits. A number such as 07 or 7.0 counts as both, because
    // another number may be equal to it.
    constexpr unsigned quoted_form = 1;
    constexpr unsigned bare_form = 2;
    constexpr unsigned both_forms = quoted_form | bare_form;
    unsigned forms_of_words = 0;
    unsigned forms_of_numbers = 0;
    change_all(log, [&](const Datum& value, const char*) {
        const bool is_number =
            value.kind == Datum::Kind::integer || looks_like_a_number(value.text);
        const bool is_plain = value.text.find_first_not_of("0123456789") == std::string::npos &&
                              (value.text.size() < 2 || value.text[0] != '0');
        unsigned& forms = is_number ? forms_of_numbers : forms_of_words;
        if (is_string(value, log))
            forms |= quoted_form;
        else if (is_number && !is_plain)
            forms |= both_forms;
        else
            forms |= bare_form;
        return false;  // this pass only reads
    });
    return forms_of_words == both_forms || forms_of_numbers == both_forms;
}

}  // namespace

// Finds the values that the log spells in two ways, such as 7 and "7", and rewrites each to its
// first spelling. Only the user knows whether they are equal. So this also returns a copy in which
// they differ, and the caller reports a doubt if the two get different verdicts. With --exact,
// `log` itself becomes that copy. Returns nullopt if there is nothing to compare.
std::optional<Log> unify_value_spellings(Log& log, const CheckHistoryOptions& options) {
    if (!may_have_spellings(log)) return std::nullopt;
    // These are by meaning, such as "value 7".
    std::map<std::string, Datum> first_spellings;
    std::map<std::string, Datum> second_spellings;
    change_all(log, [&](const Datum& value, const std::string& role) {
        // Skip the value of --init, which has no line: `--init 0` may also mean "0". Skip names of
        // operations, so that the :w of a transaction isn't merged with a value "w".
        if (value.line == 0 || is_known_operation(in_lower_case(value.text))) return false;
        const auto& [meaning, known] =
            *first_spellings.try_emplace(role + canonical_spelling(value), value).first;
        const bool differs = value.kind != known.kind || value.text != known.text;
        // Two strings, such as "7" and "07", are certainly different values.
        if (differs && !(is_string(value, log) && is_string(known, log)))
            second_spellings.emplace(meaning, value);
        return false;
    });
    if (second_spellings.empty()) return std::nullopt;
    // Keep the spellings apart in the copy: the string "7" stays, and the number 7 becomes the name
    // `7 (number)`.
    Log exact = log;
    change_all(exact, [&](Datum& value, const std::string& role) {
        if (value.kind == Datum::Kind::text ||
            !second_spellings.contains(role + canonical_spelling(value)))
            return false;
        const char* type = looks_like_a_number(to_text(value)) ? " (number)" : " (keyword)";
        value.text = log.store->keep(spelling_of(value) + type);
        value.kind = Datum::Kind::name;
        return true;
    });
    if (options.is_exact) {
        log = std::move(exact);
        return std::nullopt;
    }
    change_all(log, [&](Datum& value, const std::string& role) {
        const std::string meaning = role + canonical_spelling(value);
        if (second_spellings.contains(meaning)) value = first_spellings.at(meaning);
        return second_spellings.contains(meaning);
    });
    // Only the copy gets this doubt. try_other_readings() moves it to `log` if the verdicts differ.
    const auto& [meaning, example] = *second_spellings.begin();
    const Place place = log.place_of(example.line);
    const std::string_view why = log.store->keep(
        fmt::format("decides the verdict: if {} and {} are different, add --exact",
                    spelling_of(first_spellings.at(meaning)), spelling_of(example)));
    exact.omissions.note(
        {Ignored::Kind::assumption, "spelling", Doubt::of_any_verdict, why, "", "--exact"},
        place.file, place.line);
    return exact;
}

}  // namespace whitewater::tools
