// Reads a table whose header names the fields, with commas, semicolons, tabs, or bars.
#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <limits>
#include <string_view>
#include <vector>

#include "kv/linearizability/readers/formats.hpp"
#include "kv/linearizability/readers/records.hpp"

namespace whitewater::linearizability {

namespace {

// Tells the spaces that lay out a CSV table from those that may be a part of a key or a value.
//
// Compares the spaces of each cell with those of its row and its column.
//
// Padding makes the cells of a column equally wide, and a longer text only makes a cell wider. So
// the narrowest cell shows how far the padding goes. If one cell is "a " and another is "a", the
// column has no padding, and the space may be data.

// The cells of a row as the file has them, with their spaces and quotes.
using RawCells = std::vector<std::string_view>;

// The layout of a table. Spaces are padding if they stand at every separator of their row, as in
// "1, put, x, a", or if they align a column.
class Padding {
  public:
    explicit Padding(const RawCells& header);

    // Learns the layout from a row. REQUIRES: it has as many cells as the header.
    void add_row(const RawCells& row);

    // Returns, for each cell, its text with the spaces that are no padding. That is "" if the cell
    // has no such spaces, or if it is quoted. REQUIRES: all rows were added.
    RawCells cells_with_spaces(const RawCells& row) const;

  private:
    static constexpr std::size_t no_width = std::numeric_limits<std::size_t>::max();

    // The widths of a cell that padding may make equal within its column.
    struct Widths {
        std::size_t indent = no_width;         // of the spaces before its text
        std::size_t from_previous = no_width;  // of those and the text of the cell before it
        std::size_t to_end = no_width;         // of those and its own text
        std::size_t from_start = no_width;     // of its text and the spaces after it
        std::size_t whole = no_width;
    };
    struct Column {
        Widths narrowest;
        // How many texts have more spaces than the rest of their row: before, after, or both.
        std::size_t indented = 0;
        std::size_t followed = 0;
        std::size_t surrounded = 0;
        bool is_lopsided = false;  // true if some text is not in the middle of its cell
        bool has_extra_spaces = false;
    };

    static Widths widths_of(const RawCells& row, std::size_t column);
    Widths unaligned_spaces(const RawCells& row, std::size_t column) const;

    std::vector<Column> columns_;
    std::size_t columns_with_spaces_ = 0;
    bool has_padded_header_ = false;
};

// The numbers of spaces around a text. In a cell without text, both count all of its spaces.
struct Margins {
    std::size_t before = 0;
    std::size_t after = 0;
};

Margins margins_of(std::string_view cell) {
    const std::size_t first = cell.find_first_not_of(' ');
    if (first == std::string_view::npos) return {cell.size(), cell.size()};
    return {first, cell.size() - 1 - cell.find_last_not_of(' ')};
}

// Counts the characters of UTF-8 between the margins.
std::size_t width_of_text(std::string_view cell) {
    const Margins margins = margins_of(cell);
    if (margins.before == cell.size()) return 0;
    return count_characters(cell) - margins.before - margins.after;
}

// Returns the spaces that the row has at every separator. An empty cell needs none: "x,, 5".
Margins common_margins(const RawCells& row) {
    Margins common{std::string_view::npos, std::string_view::npos};
    for (std::size_t i = 0; i < row.size(); ++i) {
        if (row[i].empty()) continue;
        const Margins margins = margins_of(row[i]);
        if (i > 0) common.before = std::min(common.before, margins.before);
        if (i + 1 < row.size()) common.after = std::min(common.after, margins.after);
    }
    return common;
}

std::size_t excess_over(std::size_t count, std::size_t usual) {
    return count - std::min(count, usual);
}

// Returns the spaces of the cell beyond the common ones. Without text, they all count as `before`.
Margins extra_margins(std::string_view cell, const Margins& common) {
    const Margins margins = margins_of(cell);
    const std::size_t before = excess_over(margins.before, common.before);
    if (margins.before == cell.size()) return {excess_over(before, common.after), 0};
    return {before, excess_over(margins.after, common.after)};
}

bool has_extra_spaces(std::string_view cell, const Margins& common) {
    const Margins extra = extra_margins(cell, common);
    return extra.before + extra.after > 0;
}

Padding::Padding(const RawCells& header) : columns_(header.size()) {
    const Margins common = common_margins(header);
    for (const std::string_view name : header) has_padded_header_ |= has_extra_spaces(name, common);
}

Padding::Widths Padding::widths_of(const RawCells& row, std::size_t column) {
    const Margins margins = margins_of(row[column]);
    const std::size_t text = width_of_text(row[column]);
    return {.indent = margins.before,
            .from_previous = margins.before + (column == 0 ? 0 : width_of_text(row[column - 1])),
            .to_end = margins.before + text,
            .from_start = text + margins.after,
            .whole = text == 0 ? row[column].size() : margins.before + text + margins.after};
}

void Padding::add_row(const RawCells& row) {
    const Margins common = common_margins(row);
    for (std::size_t i = 0; i < row.size(); ++i) {
        Column& column = columns_[i];
        const Widths widths = widths_of(row, i);
        for (const auto width : {&Widths::indent, &Widths::from_previous, &Widths::to_end,
                                 &Widths::from_start, &Widths::whole})
            column.narrowest.*width = std::min(column.narrowest.*width, widths.*width);
        if (width_of_text(row[i]) > 0) {
            const Margins extra = extra_margins(row[i], common);
            column.indented += extra.before > 0 ? 1 : 0;
            column.followed += extra.after > 0 ? 1 : 0;
            column.surrounded += extra.before > 0 && extra.after > 0 ? 1 : 0;
            column.is_lopsided |= extra.before > extra.after + 1 || extra.after > extra.before + 1;
        }
        if (column.has_extra_spaces || !has_extra_spaces(row[i], common)) continue;
        column.has_extra_spaces = true;
        ++columns_with_spaces_;
    }
}

// Returns by how much the cell is wider than the narrowest of its column, in each measure.
//
// The values "a " and "bb" are equally wide by chance. So a table counts as aligned only if its
// header is padded, or more columns than those of a written and an expected value. Otherwise, no
// width limits the spaces that may be data.
Padding::Widths Padding::unaligned_spaces(const RawCells& row, std::size_t column) const {
    if (!has_padded_header_ && columns_with_spaces_ <= 2) return {};
    const Widths widths = widths_of(row, column);
    const Widths& narrowest = columns_[column].narrowest;
    return {.indent = widths.indent - narrowest.indent,
            .from_previous = widths.from_previous - narrowest.from_previous,
            .to_end = widths.to_end - narrowest.to_end,
            .from_start = widths.from_start - narrowest.from_start,
            .whole = widths.whole - narrowest.whole};
}

RawCells Padding::cells_with_spaces(const RawCells& row) const {
    const Margins common = common_margins(row);
    RawCells cells(row.size());
    for (std::size_t i = 0; i < row.size(); ++i) {
        if (!has_extra_spaces(row[i], common)) continue;
        const Margins margins = margins_of(row[i]);
        if (row[i].substr(margins.before).starts_with('"')) continue;
        const Margins extra = extra_margins(row[i], common);
        const Widths unaligned = unaligned_spaces(row, i);
        std::size_t before =
            std::min({extra.before, unaligned.indent, unaligned.from_previous, unaligned.to_end});
        std::size_t after = std::min(extra.after, unaligned.from_start);
        // The cell " a  " has a space that may be data, but "a   " has none. So the whole width
        // explains only the side on which most cells are padded, or both in a centered column.
        const Column& column = columns_[i];
        const bool is_centered = column.surrounded > 0 && !column.is_lopsided;
        const bool is_left_aligned = column.followed >= column.indented;
        if (is_centered || is_left_aligned) after = std::min(after, unaligned.whole);
        if (is_centered || !is_left_aligned) before = std::min(before, unaligned.whole);
        if (margins.before == row[i].size()) {
            cells[i] = row[i].substr(0, std::min(before, unaligned.whole));
        } else if (before + after > 0) {
            cells[i] = row[i].substr(margins.before - before);
            cells[i].remove_suffix(margins.after - after);
        }
    }
    return cells;
}

// Returns the value of a cell. "1.0" is the integer 1, because pandas writes it so in a column that
// has gaps. Like "True", it keeps its spelling, because the store may have seen only a text.
Datum datum_of_cell(std::string_view cell, int line, std::size_t column) {
    if (cell.ends_with(".0")) {
        Datum whole = datum_of_word(cell.substr(0, cell.size() - 2), line, column);
        whole.text = cell;
        if (whole.kind == Datum::Kind::integer) return whole;
    }
    Datum value = datum_of_word(cell, line, column);
    if (value.kind == Datum::Kind::boolean && cell != to_text(value)) value.text = cell;
    return value;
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

    // Reads the cells up to the end of the row, and moves to the next row.
    std::vector<Datum> take_row() {
        std::vector<Datum> cells;
        const int first_line = line;
        raw_cells.clear();
        // take_cell() stops at the separator, and the loop's increment skips it.
        for (const std::size_t size_at_row_start = text.size();; text.remove_prefix(1)) {
            const std::size_t column = size_at_row_start - text.size() + 1;
            const std::string_view from_cell = text;
            cells.push_back(datum_of_cell(take_cell(), first_line, column));
            raw_cells.push_back(from_cell.substr(0, from_cell.size() - text.size()));
            while (raw_cells.back().ends_with('\r')) raw_cells.back().remove_suffix(1);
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
    return !std::ranges::equal(row, names, is_same_value) && !std::ranges::all_of(row, is_blank);
}

// Returns the layout of the table at whose header the cursor stands, or nullopt if it has no space.
std::optional<Padding> padding_of(const CsvRows& table) {
    if (!table.text.contains(' ')) return std::nullopt;
    DataStore store;
    CsvRows rows{table.text, table.separator, store};
    const std::vector<Datum> names = rows.take_row();
    Padding padding(rows.raw_cells);
    while (!rows.text.empty())
        if (const auto row = rows.take_row(); row.size() == names.size() && is_record(row, names))
            padding.add_row(rows.raw_cells);
    return padding;
}

// Returns those cells of the row that have one of `texts`, with that text.
std::vector<Datum> cells_with_texts(const std::vector<Datum>& row, const RawCells& texts) {
    std::vector<Datum> cells;
    for (std::size_t i = 0; i < row.size(); ++i)
        if (!texts[i].empty())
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
Result<void> read_csv(std::string_view text, LogBuilder& builder, HistoryConventions& dialect) {
    CsvRows rows = *find_table(text, dialect.renamings, *builder.log().store);
    builder.log().style = "csv";
    rows.line += builder.lines_before();
    const int header_line = rows.line;
    const std::optional<Padding> padding = padding_of(rows);
    const std::vector<Datum> names = rows.take_row();
    std::string_view above = text;
    for (int line = builder.lines_before() + 1; line < header_line; ++line) {
        // A spreadsheet pads a title to the width of the table, but with blank cells.
        auto row = CsvRows{take_line(above), rows.separator, rows.store}.take_row();
        const bool is_row =
            row.size() == names.size() && std::erase_if(row, is_blank) + 2 < names.size();
        builder.ignore(
            {Ignored::Kind::line, "before the header", is_row ? Doubt::of_any_verdict : Doubt::none,
             "may be an operation; move the header above it"},
            line);
    }
    RecordReader reader(builder, dialect);
    std::vector<Datum> memory;
    while (!rows.text.empty()) {
        const std::vector<Datum> row = rows.take_row();
        if (!is_record(row, names)) continue;
        // An open quote makes its row swallow all further lines.
        const bool is_long_last_row = rows.text.empty() && rows.line > row[0].line + 1;
        if (is_long_last_row && std::ranges::count(text, '"') % 2 == 1)
            return builder.wrong(row.back(), "this quote is never closed");
        if (row.size() != names.size())
            return builder.wrong(row[0], fmt::format("the header has {} cells, but this row has {}",
                                                     names.size(), row.size()));
        if (padding) {
            auto spaced = cells_with_texts(row, padding->cells_with_spaces(rows.raw_cells));
            dialect.has_spaces |= !spaced.empty();
            if (dialect.keeps_spaces) reader.replace_data(std::move(spaced));
        }
        if (auto done = reader.take(map_of_row(names, row, memory)); !done) return done;
    }
    return {};
}

}  // namespace whitewater::linearizability
