// A line on the terminal that shows how far the runs are.
#pragma once

#include <unistd.h>

#include <string>

#include "sim/base/printable.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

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
