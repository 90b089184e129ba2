// A line on the terminal that shows how far the runs are, and the real time that they take.
#pragma once

#include <unistd.h>

#include <chrono>
#include <string>

#include "sim/base/printable.hpp"
#include "sim/base/time.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

class Stopwatch {
  public:
    Duration elapsed() const {
        return {(std::chrono::steady_clock::now() - start_) / std::chrono::microseconds(1)};
    }

  private:
    std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
};

// Prints nothing unless standard error is a terminal. Call clear() before you print something else.
class ProgressLine {
  public:
    static bool is_visible() { return isatty(STDERR_FILENO) != 0; }

    void show(const std::string& text) {
        if (text == shown_ || !is_visible()) return;
        print_err_bytes("\r" + printable(text) + " \033[K");
        shown_ = text;
    }
    void clear() {
        if (!shown_.empty()) print_err_bytes("\r\033[K");
        shown_.clear();
    }

  private:
    std::string shown_;
};

}  // namespace whitewater::tools
