// Splits a log into the lines that its program wrote, even if a container or a journal has
// changed them.
#pragma once

#include <string>
#include <string_view>

namespace whitewater::tools {

// Docker and CRI cut a long line into several, and `journalctl -o json` writes a line with colors
// as a list of bytes. The text must outlive this object.
class WholeLineReader {
  public:
    explicit WholeLineReader(std::string_view text) : text_(text) {}

    bool has_more_lines() const { return !text_.empty(); }
    // Returns the next line without its newline. It is valid until the next call.
    std::string_view take();
    // Returns where the line that take() has returned begins in the file, counted from 1.
    int number() const { return number_; }
    // Returns true if the line from take() lacks its end, or another stream's line interrupts it.
    bool is_partial() const { return is_partial_; }

  private:
    std::string_view joined_with_rest(std::string_view line);

    std::string_view text_;  // the part of the log that wasn't taken yet
    std::string restored_;
    int taken_ = 0;  // how many lines of the file were taken
    int number_ = 0;
    bool is_partial_ = false;
};

}  // namespace whitewater::tools
