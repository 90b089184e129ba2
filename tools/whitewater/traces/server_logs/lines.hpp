// Splits a server log into lines, and finds the JSON objects among the text of other loggers.
#pragma once

#include <cstddef>
#include <string_view>

#include "kv/linearizability/readers/datum.hpp"

namespace whitewater::tools {

// Removes the first line from `text`, and returns it without its newline.
std::string_view take_log_line(std::string_view& text);

// Returns true if text that can't be read as an event may once have been one.
bool resembles_event(std::string_view text);

// Reads the JSON objects of a line, one after the other. Any text may surround them.
class LineObjects {
  public:
    LineObjects(std::string_view line, int number) : line_(line), number_(number) {}

    // Returns false if no object is left. The object is valid as long as this and the line.
    bool next(linearizability::Datum& object);
    // Returns the text of that object.
    std::string_view text() const { return text_; }
    // Returns true if some text that next() has skipped looks like a damaged event.
    bool is_damaged() const { return is_damaged_; }

  private:
    std::string_view line_;
    int number_;
    std::size_t at_ = 0;
    int failures_ = 0;
    std::string_view text_;
    bool is_damaged_ = false;
    linearizability::DataStore store_;
};

}  // namespace whitewater::tools
