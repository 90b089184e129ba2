// Compares the two readings of a table, and chooses the cell that best explains their verdicts.
#include "tools/whitewater/recordings/histories/trimmed_spaces.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "kv/linearizability/models/logged_words.hpp"
#include "tools/whitewater/recordings/histories/spellings.hpp"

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

const char* outcome_with_spaces(linearizability::Judgement judgement) {
    if (judgement == linearizability::Judgement::undecided)
        return "the verdict may differ, and --budget was too small to try that";
    return judgement == linearizability::Judgement::ok ? "the history is linearizable"
                                                       : "the history is not linearizable";
}

}  // namespace

std::string trimmed_spaces_note(const Log& log, const LogVerdict& verdict,
                                const CheckHistoryOptions& options) {
    const std::vector<TrimmedCell> cells = trimmed_cells(log);
    if (cells.empty()) return "";
    Log with_spaces = *log.with_spaces;
    with_spaces.initial = log.initial;
    unify_value_spellings(with_spaces, options);
    const Result<LogVerdict> other =
        judge_log(with_spaces, options.model, options.budget, TimelineOf::violations);
    if (!other || other.value().judgement == verdict.judgement) return "";
    const std::vector<std::size_t>& core = verdict.core.empty() ? other.value().core : verdict.core;
    const TrimmedCell& cell =
        core.empty() ? cells.front() : cell_nearest_to(log.operations[core.front()], cells);
    const Place place = log.place_of(cell.with_spaces.line);
    return fmt::format(
        "Spaces were trimmed from cells such as {} in line {}{}. If they are a part of the keys or "
        "values, {}. Put such cells in quotes, or remove the spaces.",
        short_text(cell.with_spaces), place.line, log.parts.empty() ? "" : " of " + place.file,
        outcome_with_spaces(other.value().judgement));
}

}  // namespace whitewater::tools
