// Judges a history again with each other reading of its values, and compares the verdicts.
#include "tools/analysis/histories/doubts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include "kv/linearizability/models/causes.hpp"
#include "kv/linearizability/readers/field_finder.hpp"
#include "kv/linearizability/readers/parse_data.hpp"
#include "kv/linearizability/recorded/datum.hpp"
#include "sim/base/text.hpp"

namespace whitewater::analysis {

using namespace linearizability;

namespace {

// A cell that the two readings of a table take for different keys or values.
struct TrimmedCell {
    std::string_view key;  // of its operation, without spaces
    Datum trimmed;
    Datum with_spaces;
};

// Returns the key of an operation, its result, and its argument, or both arguments of a cas.
std::vector<Datum> cells_of(const Logged& operation) {
    std::vector<Datum> cells = {{Datum::Kind::text, operation.call_line, 0, 0, operation.key, {}},
                                operation.result};
    if (operation.f == "cas" && operation.argument.is_list_of(2))
        cells.append_range(operation.argument.items);
    else
        cells.push_back(operation.argument);
    return cells;
}

// Lists the cells that differ. Both readings have the same operations in the same order. Only a
// text with a space at one end counts, because the spellings of numbers may have been unified.
std::vector<TrimmedCell> trimmed_cells(const Log& log) {
    std::vector<TrimmedCell> cells;
    for (std::size_t i = 0; i < log.operations.size(); ++i) {
        const std::vector<Datum> trimmed = cells_of(log.operations[i]);
        const std::vector<Datum> whole = cells_of(log.with_spaces->operations[i]);
        for (std::size_t j = 0; j < std::min(trimmed.size(), whole.size()); ++j)
            if (whole[j].text != trimmed[j].text && whole[j].text.contains(' '))
                cells.push_back({log.operations[i].key, trimmed[j], whole[j]});
    }
    return cells;
}

// Returns the cell that has most in common with the wrong answer: its key, and then a value.
// REQUIRES: `cells` is not empty.
const TrimmedCell& cell_nearest_to(const Logged& wrong_answer,
                                   const std::vector<TrimmedCell>& cells) {
    const std::vector<Datum> seen = cells_of(wrong_answer);
    const auto likeness = [&](const TrimmedCell& cell) {
        const auto is_same = [&](const Datum& value) {
            return text_of(value) == text_of(cell.trimmed);
        };
        return std::pair(cell.key == wrong_answer.key, std::ranges::any_of(seen, is_same));
    };
    return *std::ranges::max_element(cells, {}, likeness);
}

// Notes a doubt in the log if the verdict changes when the cells of its table keep their spaces.
void try_spaces(Log& log, const LogVerdict& verdict, const HistoryOptions& options) {
    const std::vector<TrimmedCell> cells = trimmed_cells(log);
    if (cells.empty()) return;
    Log with_spaces = *log.with_spaces;
    with_spaces.initial = log.initial;
    unify_value_spellings(with_spaces, options);
    const std::optional<LogVerdict> other = other_verdict(with_spaces, verdict, options);
    if (!other) return;
    const std::vector<std::size_t>& core = verdict.core.empty() ? other->core : verdict.core;
    const TrimmedCell& cell =
        core.empty() ? cells.front() : cell_nearest_to(log.operations[core.front()], cells);
    const std::string_view why = log.store->keep(fmt::format(
        "has {}, whose spaces may belong to the key or the value", short_text(cell.with_spaces)));
    log.ignore({Ignored::Kind::assumption, "spaces", Doubt::of_any_verdict, why, "", "--exact"},
               cell.with_spaces.line);
}

// Notes a doubt in the log if its violation has a read of a text that may stand for a missing key,
// and the verdict changes when all such reads find nothing.
void try_missing_key(Log& log, const LogVerdict& verdict, const HistoryOptions& options) {
    const auto read = std::ranges::find_if(verdict.core, [&](std::size_t i) {
        return is_read_operation(log.operations[i].f) &&
               may_stand_for_nil(log.operations[i].result);
    });
    if (read == verdict.core.end() || log.format != Format::json_lines) return;
    const Datum text = log.operations[*read].result;
    Log other = log;
    for (Logged& operation : other.operations)
        if (is_read_operation(operation.f) && is_same_value(operation.result, text))
            operation.result = Datum();
    if (!other_verdict(other, verdict, options)) return;
    log.ignore(
        {Ignored::Kind::assumption, "miss", Doubt::of_violation,
         log.store->keep(fmt::format("has {}, which may stand for a missing key", to_text(text))),
         "", log.store->keep("--field miss=" + (is_blank(text) ? to_text(text) : text_of(text)))},
        text.line);
}

}  // namespace

std::optional<LogVerdict> other_verdict(const Log& reading, const LogVerdict& verdict,
                                        const HistoryOptions& options) {
    Result<LogVerdict> other =
        judge_log(reading, options.model, options.budget, TimelineOf::violations);
    if (!other) return LogVerdict{};
    judge_replies(reading, options, *other);
    if (other->judgement == verdict.judgement) return std::nullopt;
    return *other;
}

void try_other_readings(Log& log, const std::optional<Log>& exact, const LogVerdict& verdict,
                        const HistoryOptions& options) {
    if (exact && other_verdict(*exact, verdict, options)) log.omissions = exact->omissions;
    if (log.with_spaces) try_spaces(log, verdict, options);
    if (!options.is_exact) try_missing_key(log, verdict, options);
}

// Groups values by what they may mean, and rewrites those whose group has several spellings.
//
// A client writes 4 and reads "4". Either the store has changed the type, which Knossos calls a
// violation, or the logger has. Nothing in the file says which.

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

// Returns "7" for 7, "7", 7.0, 07, and 7e0; "true" for True; and "[1 2]" for the text "[1,2]".
std::string canonical_spelling(const Datum& value) {
    std::string text = text_of(value);
    if (is_same_word(text, "true") || is_same_word(text, "false")) return in_lower_case(text);
    if (DataStore store; text.starts_with('[') && !text.contains('#') && !text.contains(';'))
        return text_of(whole_value(text, store, 0).value_or(value));
    const std::size_t sign = text.starts_with('-') ? 1 : 0;
    while (text[sign] == '0' && is_digit(text[sign + 1])) text.erase(sign, 1);
    return is_json_number(text) ? plain_number(text) : text_of(value);
}

std::string spelling_of(const Datum& value) {
    const bool is_written = value.kind != Datum::Kind::text && !value.text.empty();
    return is_written ? printable(value.text) : short_text(value);
}

// Returns true if the value is certainly a string, so that "7" and "07" differ. A number or a list
// in CSV isn't: a table has no types, and a spreadsheet turns 07 into 7.
bool is_string(const Datum& value, const Log& log) {
    return value.kind == Datum::Kind::text &&
           !(log.style == "csv" &&
             (looks_like_a_number(value.text) || value.text.starts_with('[')));
}

// Returns false if no value can have two spellings, as when all are strings or all are plain
// integers. That is the usual case, and saves building a map of all values.
bool may_have_spellings(Log& log) {
    // The forms that have occurred, as bits. A value such as 07, 7.0, or True counts as both,
    // because another one may be equal to it.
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
        else if (!is_plain && (is_number || log.style == "csv"))
            forms |= both_forms;
        else
            forms |= bare_form;
        return false;  // this pass only reads
    });
    return forms_of_words == both_forms || forms_of_numbers == both_forms;
}

// The ways in which a log spells its keys and values, by meaning, such as "value 7".
struct Spellings {
    std::map<std::string, Datum> first;
    std::map<std::string, Datum> second;  // only of the meanings that have another one
};

Spellings spellings_in(Log& log) {
    Spellings spellings;
    change_all(log, [&](const Datum& value, const std::string& role) {
        // Skip the value of --init, which has no line: `--init 0` may also mean "0". Skip names of
        // operations, so that the :w of a transaction isn't merged with a value "w".
        if (value.line == 0 || is_known_operation(in_lower_case(value.text))) return false;
        const auto& [meaning, known] =
            *spellings.first.try_emplace(role + canonical_spelling(value), value).first;
        const bool differs = value.kind != known.kind || value.text != known.text;
        // Two strings, such as "7" and "07", are certainly different values.
        if (differs && !(is_string(value, log) && is_string(known, log)))
            spellings.second.emplace(meaning, value);
        return false;  // this pass only reads
    });
    return spellings;
}

}  // namespace

// Finds the values that the log spells in two ways, such as 7 and "7", and rewrites each to its
// first spelling. Only the user knows whether they are equal. So this also returns a copy in which
// they differ, and the caller reports a doubt if the two get different verdicts. With --exact,
// `log` itself becomes that copy. Returns nullopt if there is nothing to compare.
std::optional<Log> unify_value_spellings(Log& log, const HistoryOptions& options) {
    if (!may_have_spellings(log)) return std::nullopt;
    const Spellings spellings = spellings_in(log);
    if (spellings.second.empty()) return std::nullopt;
    // Keep the spellings apart in the copy: the string "7" stays, and the number 7 becomes the name
    // `7 (number)`.
    Log exact = log;
    change_all(exact, [&](Datum& value, const std::string& role) {
        if (value.kind == Datum::Kind::text ||
            !spellings.second.contains(role + canonical_spelling(value)))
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
        if (spellings.second.contains(meaning)) value = spellings.first.at(meaning);
        return spellings.second.contains(meaning);
    });
    // Only the copy gets this doubt. try_other_readings() moves it to `log` if the verdicts differ.
    const auto& [meaning, example] = *spellings.second.begin();
    const std::string_view why = log.store->keep(
        fmt::format("decides the verdict, because {} and {} may be different",
                    spelling_of(spellings.first.at(meaning)), spelling_of(example)));
    exact.ignore({Ignored::Kind::assumption, "spelling", Doubt::of_any_verdict, why, "", "--exact"},
                 example.line);
    return exact;
}

}  // namespace whitewater::analysis
