// Measures real time, and the share of some work that is done.
#pragma once

#include <chrono>

#include "sim/base/time.hpp"

namespace whitewater::host {

class Stopwatch {
  public:
    Duration elapsed() const {
        return {(std::chrono::steady_clock::now() - start_) / std::chrono::microseconds(1)};
    }
    // Starts again and returns true, if this much time has passed.
    bool restart_after(Duration interval) {
        if (elapsed() < interval) return false;
        *this = {};
        return true;
    }

  private:
    std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
};

// Returns `part` / `whole`, without rounding to an integer.
double fraction_of(auto part, auto whole) {
    return static_cast<double>(part) / static_cast<double>(whole);
}

}  // namespace whitewater::host
