// Reads a table whose header names the fields, with commas, semicolons, tabs, or bars.
#include <fmt/format.h>

#include "tools/importers/histories/formats.hpp"
#include "tools/importers/histories/padding.hpp"
#include "tools/importers/histories/records.hpp"

namespace whitewater::linearizability {
namespace {

// Returns the value of a cell. "1.0" is the integer 1, because pandas writes it so in a column that
// has gaps.
Datum datum_of_cell(std::string_view cell, int line, std::size_t column) {
    if (cell.ends_with(".0")) {
        Datum whole = datum_of_word(cell.substr(0, cell.size() - 2), line, column);
        whole.text = cell;
        if (whole.kind == Datum::Kind::integer) return whole;
    }
    return datum_of_word(cell, line, column);
}

// A cursor that splits CSV text into rows and cells.
struct CsvRows {
    std::string_view text;  // the unread rest
    char separator;
    DataStore& store;
    int line = 1;
    RawCells raw_cells{};  // of the latest row

    // Reads a cell, and stops at its separator. A quoted cell may have line breaks, and "" for a
    // quote.
    std::string_view take_cell() {
        std::string cell;
        std::size_t length = 0;  // without the blanks at its end
        while (text.starts_with(' ')) text.remove_prefix(1);
        const bool has_quotes = text.starts_with('"');
        for (bool is_quoted = false; !text.empty(); text.remove_prefix(1)) {
            const char c = text[0];
            if (!is_quoted && (c == separator || c == '\n')) break;
            // Each quote flips `is_quoted`. In a doubled quote, the first is kept as a character,
            // and the second resumes the quoting. Any other quote is dropped.
            if (c == '"' && has_quotes) is_quoted = !is_quoted;
            if (c == '"' && has_quotes && (is_quoted || !text.starts_with("\"\""))) continue;
            cell += c;
            line += c == '\n' ? 1 : 0;
            if (is_quoted || (c != ' ' && c != '\r')) length = cell.size();
        }
        return store.keep(std::string_view(cell).substr(0, length));
    }

    // Reads the cells up to the end of the row, and moves to the next row. A cell in brackets, such
    // as the pair of a cas or a transaction, becomes a list if it is valid EDN.
    std::vector<Datum> take_row() {
        std::vector<Datum> cells;
        const int first_line = line;
        raw_cells.clear();
        // take_cell() stops at the separator, and the loop's increment skips it.
        for (const std::size_t size_at_row_start = text.size();; text.remove_prefix(1)) {
            const std::size_t column = size_at_row_start - text.size() + 1;
            const std::string_view from_cell = text;
            Datum& cell = cells.emplace_back(datum_of_cell(take_cell(), first_line, column));
            raw_cells.push_back(from_cell.substr(0, from_cell.size() - text.size()));
            while (raw_cells.back().ends_with('\r')) raw_cells.back().remove_suffix(1);
            if (cell.text.starts_with('[') && cell.text.ends_with(']')) {
                Datum list;
                if (DataParser(cell.text, Syntax::edn, store, first_line).next(list)) cell = list;
            }
            if (!text.starts_with(separator)) break;
        }
        if (!text.empty()) text.remove_prefix(1);  // the line break
        ++line;
        return cells;
    }
};

// Returns a map from the header's names to the row's cells. It is valid until `memory` changes.
Datum map_of_row(const std::vector<Datum>& names, const std::vector<Datum>& row,
                 std::vector<Datum>& memory) {
    memory.clear();
    for (std::size_t i = 0; i < names.size(); ++i) memory.insert(memory.end(), {names[i], row[i]});
    return {Datum::Kind::map, row[0].line, 1, 0, {}, {memory.data(), memory.size()}};
}

// Looks for the header of a history among the first lines, because a title or comments may come
// before it. A header has at least three names, one of them for the operation. Returns a cursor at
// the header, with the separator that fits, or nullopt if the text is no such table.
std::optional<CsvRows> find_table(std::string_view text, const Renamings& renamings,
                                  DataStore& store) {
    constexpr int most_lines = 10;
    constexpr std::size_t longest_header = 2'000;
    FieldFinder record(renamings);
    std::vector<Datum> memory;
    for (int line = 1; line <= most_lines; ++line) {
        const std::string_view header = text.substr(0, text.substr(0, longest_header).find('\n'));
        // Give up at a last line, after which no row can follow, and at a bracket, which suggests
        // JSON or EDN.
        if (header == text || header.find_first_of("{[") != std::string_view::npos) break;
        for (const char separator : {',', ';', '\t', '|'}) {
            const std::vector<Datum> names = CsvRows{header, separator, store}.take_row();
            // Only the names matter for the lookup, so they also stand in for the values.
            record.assign(map_of_row(names, names, memory));
            if (names.size() > 2 && take_operation_name(record) != nullptr)
                return CsvRows{text, separator, store, line};
        }
        text.remove_prefix(header.size() + 1);
    }
    return std::nullopt;
}

// Returns false for a blank row, and for a repeated header, as in files that were joined.
bool is_record(const std::vector<Datum>& row, const std::vector<Datum>& names) {
    return !std::equal(row.begin(), row.end(), names.begin(), names.end(), is_same_value) &&
           !std::all_of(row.begin(), row.end(), is_blank);
}

// Returns the layout of the table at whose header the cursor stands, or nullopt if it has no space.
std::optional<Padding> padding_of(const CsvRows& table) {
    if (table.text.find(' ') == std::string_view::npos) return std::nullopt;
    DataStore store;
    CsvRows rows{table.text, table.separator, store};
    const std::vector<Datum> names = rows.take_row();
    Padding padding(rows.raw_cells);
    while (!rows.text.empty())
        if (const auto row = rows.take_row(); row.size() == names.size() && is_record(row, names))
            padding.add_row(rows.raw_cells);
    return padding;
}

// Returns those cells of the row that have one of `texts`, with that text. Leaves lists out,
// because spaces around their brackets mean nothing.
std::vector<Datum> cells_with_texts(const std::vector<Datum>& row, const RawCells& texts) {
    std::vector<Datum> cells;
    for (std::size_t i = 0; i < row.size(); ++i)
        if (!texts[i].empty() && row[i].kind != Datum::Kind::list)
            cells.push_back({Datum::Kind::text, row[i].line, row[i].column, 0, texts[i], {}});
    return cells;
}

}  // namespace

bool is_csv_history(std::string_view text, const Renamings& renamings) {
    DataStore store;
    return find_table(without_byte_order_mark(text), renamings, store).has_value();
}

// Reads each row of the table as a record with the header's names, and adds its events to
// `builder`. Returns the first mistake.
//
// REQUIRES: is_csv_history() is true for the text.
std::optional<Diagnostic> read_csv(std::string_view text, LogBuilder& builder,
                                   HistoryConventions& dialect) {
    CsvRows rows = *find_table(text, dialect.renamings, *builder.log().store);
    builder.log().style = "csv";
    rows.line += builder.lines_before();
    for (int line = builder.lines_before() + 1; line < rows.line; ++line)
        builder.ignore({Ignored::Kind::line, "before the header"}, line);
    const std::optional<Padding> padding = padding_of(rows);
    const std::vector<Datum> names = rows.take_row();
    RecordReader reader(builder, dialect);
    std::vector<Datum> memory;
    while (!rows.text.empty()) {
        const std::vector<Datum> row = rows.take_row();
        if (!is_record(row, names)) continue;
        // An open quote makes its row swallow all further lines.
        const bool is_long_last_row = rows.text.empty() && rows.line > row[0].line + 1;
        if (is_long_last_row && std::count(text.begin(), text.end(), '"') % 2 == 1)
            return builder.wrong(row.back(), "this quote is never closed");
        if (row.size() != names.size())
            return builder.wrong(row[0], fmt::format("the header has {} cells, but this row has {}",
                                                     names.size(), row.size()));
        if (padding) {
            auto spaced = cells_with_texts(row, padding->cells_with_spaces(rows.raw_cells));
            dialect.has_spaces |= !spaced.empty();
            if (dialect.keeps_spaces) reader.replace_data(std::move(spaced));
        }
        if (auto problem = reader.take(map_of_row(names, row, memory))) return problem;
    }
    return std::nullopt;
}

}  // namespace whitewater::linearizability
