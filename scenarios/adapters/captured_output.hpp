// Keeps what the code under test prints. It goes to a file in memory, so no writer ever waits.
#pragma once

#include <cstdint>
#include <string>

namespace whitewater::adapters {

class CapturedOutput {
  public:
    // The default for how much of a long output is kept, at its beginning and again at its end.
    static constexpr std::int64_t bytes_kept_at_each_end = 4 << 20;

    // Creates the file. Throws std::system_error if the system refuses.
    CapturedOutput();
    ~CapturedOutput();
    CapturedOutput(const CapturedOutput&) = delete;

    int file() const { return file_; }
    // Redirects this process's standard output and standard error to the file, for good.
    void capture();
    // Returns the object on which capture() was called, or null.
    static CapturedOutput* of_this_process();

    // Returns the output so far. If it is longer than 2 * `end` bytes, a line that counts the
    // missing bytes replaces its middle.
    std::string text(std::int64_t end = bytes_kept_at_each_end) const;
    // Returns what text() would, and empties the file.
    std::string take(std::int64_t end = bytes_kept_at_each_end) const;
    // Frees the middle of a long output, so that printing in an endless loop can't fill the memory.
    void trim() const;

  private:
    int file_;
};

}  // namespace whitewater::adapters
