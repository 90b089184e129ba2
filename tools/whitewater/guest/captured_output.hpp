// Keeps what the code under test prints. It goes to a file in memory, so no writer ever waits.
#pragma once

#include <string>

namespace whitewater::tools {

class CapturedOutput {
  public:
    // Throws std::system_error if the system refuses.
    CapturedOutput();
    ~CapturedOutput();
    CapturedOutput(const CapturedOutput&) = delete;

    int file() const { return file_; }
    // Makes it the standard output and the standard error of this process, until that ends.
    void capture();
    // Returns the object on which capture() was called, or null.
    static CapturedOutput* of_this_process();

    // Returns the text. Of more than 128 MiB, it has the beginning and the end, and says so.
    std::string text() const;
    // Returns the text, and removes it.
    std::string take() const;
    // Frees what text() would leave out, so that an endless loop can't fill the memory.
    void trim() const;

  private:
    int file_;
};

}  // namespace whitewater::tools
