// Judges a history again with each other reading of its values, and compares the verdicts.
#include "tools/whitewater/check/histories/guesses.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstring>
#include <vector>

#include "kv/linearizability/models/logged_words.hpp"
#include "kv/linearizability/recorded/characters.hpp"
#include "tools/importers/histories/field_finder.hpp"
#include "sim/base/lines.hpp"
#include "tools/whitewater/check/histories/replies.hpp"
#include "tools/whitewater/check/histories/spellings.hpp"
#include "tools/whitewater/support/output/words.hpp"

namespace whitewater::tools {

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
        cells.insert(cells.end(), operation.argument.items.begin(), operation.argument.items.end());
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
            if (whole[j].text != trimmed[j].text &&
                whole[j].text.find(' ') != std::string_view::npos)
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
        return std::pair(cell.key == wrong_answer.key,
                         std::any_of(seen.begin(), seen.end(), is_same));
    };
    return *std::max_element(cells.begin(), cells.end(), [&](const auto& a, const auto& b) {
        return likeness(a) < likeness(b);
    });
}

// Returns the verdict of another reading if it differs from `verdict`.
std::optional<LogVerdict> other_verdict(const Log& reading, const LogVerdict& verdict,
                                        const CheckHistoryOptions& options) {
    Result<LogVerdict> other =
        judge_log(reading, options.model, options.budget, TimelineOf::violations);
    if (!other) return LogVerdict{};
    judge_replies(reading, options, other.value());
    if (other.value().judgement == verdict.judgement) return std::nullopt;
    return other.value();
}

void try_spaces(Log& log, const LogVerdict& verdict, const CheckHistoryOptions& options) {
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
    const Place place = log.place_of(cell.with_spaces.line);
    const std::string_view why = log.store->keep(fmt::format(
        "has {}, whose spaces may belong to the key or the value", short_text(cell.with_spaces)));
    log.omissions.note(
        {Ignored::Kind::assumption, "spaces", Doubt::of_any_verdict, why, "", "--exact"},
        place.file, place.line);
}

// Returns true for a text such as "" or "NOT_FOUND", with which clients log a missing key.
bool may_stand_for_nil(const Datum& value) {
    std::string letters = in_lower_case(value.text);
    std::erase_if(letters, [](char c) { return c == '_' || c == '-' || c == ' '; });
    return value.kind == Datum::Kind::text &&
           (letters.empty() || letters == "none" || letters == "missing" ||
            letters.ends_with("notfound") || letters.ends_with("nokey"));
}

void try_missing_key(Log& log, const LogVerdict& verdict, const CheckHistoryOptions& options) {
    const auto read = std::find_if(verdict.core.begin(), verdict.core.end(), [&](std::size_t i) {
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
    const Place place = log.place_of(text.line);
    log.omissions.note(
        {Ignored::Kind::assumption, "miss", Doubt::of_violation,
         log.store->keep(fmt::format("has {}, which may stand for a missing key", to_text(text))),
         "", log.store->keep("--field miss=" + (is_blank(text) ? to_text(text) : text_of(text)))},
        place.file, place.line);
}

}  // namespace

void try_other_readings(Log& log, const std::optional<Log>& exact, const LogVerdict& verdict,
                        const CheckHistoryOptions& options) {
    if (exact && other_verdict(*exact, verdict, options)) log.omissions = exact->omissions;
    if (log.with_spaces) try_spaces(log, verdict, options);
    if (!options.is_exact) try_missing_key(log, verdict, options);
}

std::vector<std::string> commands_to_settle(const std::vector<Omission>& doubts,
                                            const CheckHistoryOptions& options) {
    std::vector<std::string> commands;
    const auto add = [&](const std::string& words) {
        const std::string command = options.command + words;
        if (std::count(commands.begin(), commands.end(), command) == 0) commands.push_back(command);
    };
    std::string ignoring_all;
    for (const Omission& doubt : doubts) {
        for (const std::string_view line : lines_of(doubt.readings)) {
            const std::size_t space = std::min(line.find(' '), line.size());
            std::string value(line.substr(std::min(space + 1, line.size())));
            if (const std::size_t name = value.find("=NAME"); name != std::string::npos)
                value.replace(name + 1, std::strlen("NAME"), doubt.name);
            add(fmt::format(" {}{}", line.substr(0, space),
                            value.empty() ? "" : " " + shell_word(value)));
        }
        ignoring_all += " --ignore " + shell_word(doubt.name);
    }
    if (!doubts.empty()) add(ignoring_all);
    return commands;
}

}  // namespace whitewater::tools
