// A line on the terminal that shows how far the runs are.
#pragma once

#include <unistd.h>

#include <cstdint>
#include <string>

#include "scenarios/host/stopwatch.hpp"
#include "sim/base/time.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

struct ProgressSnapshot {
    Duration elapsed;
    double done = 0;  // from 0 to 1
    std::uint64_t runs = 0;
    std::uint64_t failed = 0;
    std::string detail;  // ends the line, and is cut to the terminal's width
};

// Prints nothing unless standard error is a terminal. Call clear() before you print something else.
class ProgressLine {
  public:
    static bool is_visible();

    void show(const std::string& text);
    // Shows "running [00:00:03] [===>    ] 120 runs, 3 failed", at most ten times per second.
    void show(const ProgressSnapshot& progress);
    void clear();

  private:
    void replace(const std::string& line);

    bool is_visible_ = is_visible();
    std::string shown_;
    Duration next_;  // when the next ProgressSnapshot may be shown
};

}  // namespace whitewater::tools
