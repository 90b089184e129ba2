// Keeps what the code under test prints. It goes to a file in memory, so no writer ever waits.
#pragma once

#include <cstdint>
#include <string>

namespace whitewater::tools {

class CapturedOutput {
  public:
    static constexpr std::int64_t bytes_per_end = 4 << 20;

    // Throws std::system_error if the system refuses.
    CapturedOutput();
    ~CapturedOutput();
    CapturedOutput(const CapturedOutput&) = delete;

    int file() const { return file_; }
    // Makes it the standard output and the standard error of this process, until that ends.
    void capture();
    // Returns the object on which capture() was called, or null.
    static CapturedOutput* of_this_process();

    // Returns the text. Of a long one, it has `end` bytes from each end, and says so.
    std::string text(std::int64_t end = bytes_per_end) const;
    // Returns the text, and removes it.
    std::string take(std::int64_t end = bytes_per_end) const;
    // Frees what text() would leave out, so that an endless loop can't fill the memory.
    void trim() const;

  private:
    int file_;
};

}  // namespace whitewater::tools
