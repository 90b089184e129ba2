// Compares the spaces of each cell with those of its row and its column.
//
// Padding makes the cells of a column equally wide, and a longer text only makes a cell wider. So
// the narrowest cell shows how far the padding goes. If one cell is "a " and another is "a", the
// column has no padding, and the space may be data.
#include "tools/importers/histories/padding.hpp"

#include <algorithm>

namespace whitewater::linearizability {
namespace {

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
    const auto begins_character = [](char c) {
        return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U;
    };
    const auto characters = std::count_if(cell.begin(), cell.end(), begins_character);
    return static_cast<std::size_t>(characters) - margins.before - margins.after;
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

}  // namespace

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

}  // namespace whitewater::linearizability
