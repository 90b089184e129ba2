// Tells the spaces that lay out a CSV table from those that may be a part of a key or a value.
#pragma once

#include <cstddef>
#include <limits>
#include <string_view>
#include <vector>

namespace whitewater::linearizability {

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

}  // namespace whitewater::linearizability
